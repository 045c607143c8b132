package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Classes in client settings belong to the worker's image, so the operator does not load them. */
class KafkaClientSettingsValidatorTest {

  @Test
  void classWhoseDependenciesTheOperatorLacksIsAccepted() {
    var resolution =
        TestSpecs.with(
            "/kafka/consumerConfig/sasl.oauthbearer.jwt.validator.class",
            "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator");

    assertThat(resolution.problems()).isEmpty();
    assertThat(resolution.pipeline().orElseThrow().access().operatorClient()).isEmpty();
  }

  @Test
  void ownPartitionerReachesTheWorkers() {
    var resolution =
        TestSpecs.with("/kafka/producerConfig/partitioner.class", "org.example.By$Zone");

    assertThat(resolution.problems()).isEmpty();
    assertThat(resolution.pipeline().orElseThrow().kafka().producerConfig())
        .containsEntry("partitioner.class", "org.example.By$Zone");
  }

  @Test
  void textThatIsNoClassNameIsRefused() {
    assertThat(TestSpecs.with("/kafka/producerConfig/partitioner.class", "by zone").problems())
        .singleElement()
        .asString()
        .contains("partitioner.class", "set a value of type class");
  }
}
