package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pipelines that point at a port which does not speak the protocol that they expect. */
@Tag("slow")
class WrongListenerTest {

  private static final byte[] TLS_ALERT = {0x15, 3, 3, 0, 2, 2, 0x50};
  private static final byte[] HTTP_ERROR =
      "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final Map<String, String> SASL =
      Map.of(
          "security.protocol",
          "SASL_PLAINTEXT",
          "sasl.mechanism",
          "PLAIN",
          "sasl.jaas.config",
          "org.apache.kafka.common.security.plain.PlainLoginModule required username=a password=b;");

  private final TelemetryStore store = new TelemetryStore();
  private final List<ServerSocket> servers = new ArrayList<>();
  private final TelemetryPoller poller =
      new TelemetryPoller(
          store,
          new NameIndex(),
          (asking, topicName, clusterId) -> Claim.NONE,
          stage -> List.of(),
          pipelines -> {},
          Clock.systemUTC(),
          Duration.ofHours(1));

  @AfterEach
  void stop() throws IOException {
    poller.close();
    for (var server : servers) {
      server.close();
    }
  }

  @Test
  void eachPipelineLearnsWhatIsWrongWithItsListener() throws IOException {
    var expected =
        Map.of(
            watch("tls", TLS_ALERT, Map.of()), "this listener expects TLS",
            watch("sasl-tls", TLS_ALERT, SASL), "this listener expects TLS",
            watch("http", HTTP_ERROR, Map.of()), "it responds with HTTP",
            watch("sasl-http", HTTP_ERROR, SASL), "it responds with HTTP",
            watch("huge", new byte[] {0x7f, 0, 0, 0}, Map.of()), "is not a Kafka listener",
            watch("silent", new byte[0], Map.of()), "UNREACHABLE");

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> expected.keySet().stream().allMatch(stage -> store.of(stage).isPresent()));

    assertThat(expected)
        .allSatisfy(
            (stage, text) ->
                assertThat(store.of(stage).orElseThrow().latest().cluster().toString())
                    .contains(text));
  }

  private StageKey watch(String name, byte[] answer, Map<String, String> settings)
      throws IOException {
    var server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    servers.add(server);
    new Thread(() -> serve(server, answer)).start();
    var stage = new PipelineKey("security", name).stage("detector");
    poller.watch(
        new PipelinePollConfig(
            stage.pipeline(),
            new KafkaCluster("127.0.0.1:" + server.getLocalPort(), "", settings),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(),
            List.of(
                new StagePollConfig(
                    stage,
                    "g",
                    OffsetReset.EARLIEST,
                    List.of("in"),
                    List.of(),
                    Duration.ofMinutes(10),
                    false,
                    Set.of())),
            Set.of(),
            SortedTopics.NONE));
    return stage;
  }

  private static void serve(ServerSocket server, byte[] answer) {
    while (!server.isClosed()) {
      try (var connection = server.accept()) {
        connection.getInputStream().readNBytes(4);
        connection.getOutputStream().write(answer);
        connection.getInputStream().readAllBytes();
      } catch (IOException ignored) {
        // The client has hung up, or the test is over.
      }
    }
  }
}
