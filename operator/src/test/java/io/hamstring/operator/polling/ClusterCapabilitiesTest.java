package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCapabilitiesTest {

  /**
   * Metadata version levels: 14 is Kafka 3.6, 19 is 3.7, 20 is 3.8, 21 is 3.9, 25 is 4.0; ? is
   * unknown.
   */
  @ParameterizedTest(name = "metadata {0}, group {1}, max {2}, {3}: {5}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          25 | 1 | 900000 | CONSUMER | 30  | ''
          33 | 1 | 30000  | CONSUMER | 30  | ''
          21 | ? | 900000 | CLASSIC  | 30  | ''
          25 | 0 | 900000 | CLASSIC  | 30  | ''
          ?  | ? | ?      | CONSUMER | 900 | ''
          20 | ? | 900000 | CLASSIC  | 30  | ''
          19 | ? | 900000 | CLASSIC  | 30  | ''
          14 | ? | 900000 | CLASSIC  | 30  | older than Kafka 3.7
          19 | ? | 900000 | CONSUMER | 30  | set spec.kafka.groupProtocol to classic
          21 | ? | 900000 | CONSUMER | 30  | groupProtocol consumer requires Kafka 4.0
          23 | 0 | 900000 | CONSUMER | 30  | groupProtocol consumer requires Kafka 4.0
          25 | 0 | 900000 | CONSUMER | 30  | group.version feature is disabled
          25 | 1 | 60000  | CONSUMER | 61  | spec.timeouts.transaction is 61000ms, above transaction.max.timeout.ms of the brokers (60000)
          """)
  void incompatibleBrokersAreReportedWithTheReason(
      String metadata,
      String group,
      String max,
      GroupProtocol protocol,
      int seconds,
      String reason) {
    var capabilities = new ClusterCapabilities();
    update(capabilities, ClusterCapabilities.METADATA_VERSION, metadata);
    update(capabilities, ClusterCapabilities.GROUP_VERSION, group);
    update(capabilities, ClusterCapabilities.MAX_TRANSACTION, max);

    var incompatibility = capabilities.incompatibilityWith(protocol, Duration.ofSeconds(seconds));

    if (reason.isEmpty()) {
      assertThat(incompatibility).isEmpty();
    } else {
      assertThat(incompatibility).contains(reason);
    }
  }

  @Test
  void unknownValueDoesNotReplaceAKnownOne() {
    var supported =
        Map.of(
            ClusterCapabilities.METADATA_VERSION,
            new SupportedVersionRange((short) 1, (short) 25),
            ClusterCapabilities.GROUP_VERSION,
            new SupportedVersionRange((short) 0, (short) 1));
    var isOn =
        Map.of(ClusterCapabilities.GROUP_VERSION, new FinalizedVersionRange((short) 1, (short) 1));
    var capabilities = new ClusterCapabilities();

    capabilities.update(supported, isOn);
    capabilities.update(Map.of(), Map.of());
    assertThat(capabilities.incompatibilityWith(GroupProtocol.CONSUMER, Duration.ZERO)).isEmpty();

    capabilities.update(supported, Map.of());
    capabilities.update(Map.of(), Map.of());
    assertThat(capabilities.incompatibilityWith(GroupProtocol.CONSUMER, Duration.ZERO))
        .contains("group.version feature is disabled");
  }

  private static void update(ClusterCapabilities capabilities, String name, String value) {
    if (!value.equals("?")) {
      capabilities.update(name, Long.parseLong(value));
    }
  }
}
