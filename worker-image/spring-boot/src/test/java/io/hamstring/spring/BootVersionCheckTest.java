package io.hamstring.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

class BootVersionCheckTest {

  @Test
  void eachApplicationRunsTheCheck() {
    assertThat(new SpringApplication().getInitializers())
        .hasAtLeastOneElementOfType(BootVersionCheck.class);
  }

  @Test
  void onlyOlderReleasesAreRefused() {
    assertThatThrownBy(() -> BootVersionCheck.check("3.5.16"))
        .hasMessageContainingAll("needs Spring Boot 4", "3.5.16", "JPA");
    assertThatCode(() -> BootVersionCheck.check("4.0.0")).doesNotThrowAnyException();
  }

  @Test
  void aReleaseWithoutTheMethodForConsumerPropertiesIsRefusedWithTheCause() {
    assertThatThrownBy(() -> BootVersionCheck.requireConsumerProperties(Object.class))
        .hasMessageContainingAll("buildConsumerProperties", "Upgrade the starter");
    assertThatCode(() -> BootVersionCheck.requireConsumerProperties(KafkaProperties.class))
        .doesNotThrowAnyException();
  }
}
