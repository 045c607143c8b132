package io.hamstring.kafka.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LibraryPropertiesTest {

  @Test
  void timeoutsAndPoliciesTakeEffect() {
    var read =
        read(
            Map.of(
                "max.poll.interval.ms",
                "600000",
                "transaction.timeout.ms",
                "90000",
                "auto.offset.reset",
                "latest",
                "group.protocol",
                "CONSUMER",
                "acks",
                "all"));

    assertThat(read.timeouts().maxPollInterval()).hasMinutes(10);
    assertThat(read.timeouts().transaction()).hasSeconds(90);
    assertThat(read.timeouts().message()).hasSeconds(60);
    assertThat(read.kafka().offsetReset()).isEqualTo(OffsetReset.LATEST);
    assertThat(read.kafka().groupProtocol()).isEqualTo(GroupProtocol.CONSUMER);
  }

  @Test
  void eachPropertyThatCannotWorkIsNamed() {
    var properties =
        Map.of(
            "enable.auto.commit",
            "true",
            "transactional.id",
            "mine",
            "max.poll.interval.ms",
            "5m",
            "delivery.timeout.ms",
            "120000");

    var read = read(properties);

    assertThat(String.join("\n", read.refusals())).contains(properties.keySet());
    assertThat(read.timeouts()).isEqualTo(read(Map.of()).timeouts());
    assertThat(read.kafka()).isEqualTo(read(Map.of()).kafka());
  }

  @Test
  void anUnsupportedOffsetResetDoesNotReadTheWholeTopic() {
    var read = read(Map.of("auto.offset.reset", "by_duration:PT1H"));

    assertThat(read.refusals()).singleElement().asString().contains("auto.offset.reset");
    assertThat(read.kafka().offsetReset()).isEqualTo(OffsetReset.NONE);
    assertThat(read(Map.of()).kafka().offsetReset()).isEqualTo(OffsetReset.EARLIEST);
  }

  private static LibraryProperties read(Map<String, String> properties) {
    return new LibraryProperties(
        properties, "kafka:9092", "group", GroupProtocol.CLASSIC, Duration.ZERO);
  }
}
