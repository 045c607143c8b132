package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.operator.replay.runtime.KafkaStageGroup;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's client waits for a login that takes longer than its calls. */
@Tag("slow")
class SlowConnectionsTest {
  private static final BrokerSecurity SECURITY = BrokerSecurity.plain(Map.of("dns", "secret"));

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @Test
  @Tag("nightly")
  void aSlowLoginConnectsOrNamesTheWrongPassword() throws IOException {
    var slow = BrokerRelay.slowLogin(() -> Duration.ofSeconds(5));
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder).with(SECURITY));
        var relay = new BrokerRelay(broker.bootstrapServers(), null, slow, threads);
        var right = client(relay.bootstrapServers(), SECURITY);
        var wrong = client(relay.bootstrapServers(), BrokerSecurity.plain(Map.of("dns", "old")))) {
      await()
          .atMost(Duration.ofSeconds(40))
          .ignoreExceptions()
          .until(() -> right.describeCluster().nodes().get().size() == 1);
      await()
          .atMost(Duration.ofSeconds(40))
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> wrong.describeCluster().nodes().get())
                      .hasCauseInstanceOf(SaslAuthenticationException.class));
    }
  }

  /** Each step of a replay and each change of a group has a new client, and so only one attempt. */
  @Test
  @Tag("nightly")
  void aGroupIsReadAfterSlowLogins() throws IOException {
    var slow = BrokerRelay.slowLogin(() -> Duration.ofSeconds(4));
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder).with(SECURITY));
        var relay = new BrokerRelay(broker.bootstrapServers(), null, slow, threads)) {
      var pipeline =
          SpecResolver.resolve(TestSpecs.sample("dns-pipeline")).pipeline().orElseThrow();
      var cluster = new KafkaCluster(relay.bootstrapServers(), "", SECURITY.clientSettings("dns"));

      try (var group =
          new KafkaStageGroup(cluster, pipeline, pipeline.stages().get(0), pod -> false)) {
        assertThat(group.committed()).isEmpty();
      }
    }
  }

  private static Admin client(String servers, BrokerSecurity security) {
    return new KafkaCluster(servers, "", security.clientSettings("dns")).createClient("test");
  }
}
