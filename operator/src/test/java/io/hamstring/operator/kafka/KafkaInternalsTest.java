package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;

/** Says what to check in the package {@code kafka.internals} when kafka-clients is upgraded. */
class KafkaInternalsTest {

  @Test
  void internalsWereCheckedForThisVersion() throws IOException {
    var build = new Properties();
    try (var file =
        AdminClientConfig.class.getResourceAsStream("/kafka/kafka-version.properties")) {
      build.load(file);
    }

    assertThat(build.getProperty("version"))
        .as(
            """
            io.hamstring.operator.kafka.internals depends on this version of kafka-clients:
            - AdminClientFactory copies what KafkaAdminClient.createInternal assembles. Compare them.
            - AdminClientFactory expects that leaders, coordinators and broker lists are requested at NetworkClient.leastLoadedNode.
            - GuardedSaslChannelBuilder expects that sizes are read into a buffer of four bytes.
            - AccessTokens is needless once LoginManager logs in without its lock.
            - SharedApiVersions expects that no admin client reads the epoch of a broker's features.
            - ImpatientSelector adds to the map that Selector.disconnected returns, and expects broker IDs as connection IDs.
            Run SlowConnectionsTest, StaleLeaderScenarioTest, StaleBrokerScenarioTest, WrongListenerTest, NamespaceHostResolverTest and TokenEndpointTest, then change the version here.
            """)
        .isEqualTo("4.4.0");
  }

  @Test
  void noSettingReplacesTheInternals() {
    assertThat(AdminClientConfig.configNames())
        .as("settings that may make AdminClientFactory needless")
        .noneMatch(
            name ->
                name.matches(".*(resolver|(response|receive)\\.max|max\\.(response|receive)).*"));
  }
}
