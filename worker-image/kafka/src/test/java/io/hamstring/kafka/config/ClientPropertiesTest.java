package io.hamstring.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.internals.KeepAliveProbes;
import io.hamstring.recovery.client.MemoryBudget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientPropertiesTest {

  private static final String RECEIVE = "receive.buffer.bytes";
  private static final String REQUEST = "request.timeout.ms";
  private static final String SEND = "send.buffer.bytes";

  private final TestWorkerSettings settings =
      TestWorkerSettings.readingFrom("kafka:9092", GroupProtocol.CLASSIC, "in");

  @Test
  void theOperatingSystemSizesTheSocketBuffers() {
    var properties = propertiesOf(settings);

    assertThat(properties.consumer(false)).containsEntry(RECEIVE, -1);
    assertThat(properties.changelogConsumer()).containsEntry(RECEIVE, -1);
    assertThat(properties.producer()).containsEntry(SEND, -1);
  }

  @Test
  void aUsersOwnSizesWin() {
    var properties =
        propertiesOf(
            settings.withConsumer(Map.of(RECEIVE, "4096")).withProducer(Map.of(SEND, "8192")));

    assertThat(properties.consumer(false)).containsEntry(RECEIVE, "4096");
    assertThat(properties.changelogConsumer()).containsEntry(RECEIVE, "4096");
    assertThat(properties.producer()).containsEntry(SEND, "8192");
  }

  @Test
  void noClientWaitsLongerForALostBrokerThanKafkaNeedsForNewLeaders() {
    var properties = propertiesOf(settings.withTimeouts(Timeouts.DEFAULT));

    assertThat(
            List.of(
                properties.consumer(false),
                properties.changelogConsumer(),
                properties.producer(),
                properties.admin()))
        .allSatisfy(
            client -> {
              assertThat((int) client.get(REQUEST)).isBetween(5_000, 10_250);
              assertThat(client).containsEntry("socket.connection.setup.timeout.max.ms", 3_000L);
            });
    assertThat(properties.admin())
        .containsEntry(REQUEST, 7_000)
        .containsEntry("default.api.timeout.ms", 15_000);
  }

  @Test
  void aLongOrLargeFetchGetsMoreTime() {
    assertThat(consumerWith("fetch.max.wait.ms", "20000")).containsEntry(REQUEST, 30_000);
    assertThat(consumerWith("fetch.max.bytes", "50000000")).containsEntry(REQUEST, 30_250);
  }

  @Test
  void aUsersOwnTimeoutsWin() {
    assertThat(consumerWith(REQUEST, "60000")).containsEntry(REQUEST, "60000");
    assertThat(consumerWith("socket.connection.setup.timeout.ms", "20000"))
        .containsEntry("socket.connection.setup.timeout.ms", "20000")
        .containsEntry("metric.reporters", "")
        .doesNotContainKey("socket.connection.setup.timeout.max.ms");
  }

  @Test
  void aUsersOwnReportersStayBesideTheProbes() {
    assertThat(consumerWith("metric.reporters", "example.Own"))
        .containsEntry("metric.reporters", "example.Own," + KeepAliveProbes.class.getName());
  }

  private Map<String, Object> consumerWith(String name, String value) {
    return propertiesOf(settings.withConsumer(Map.of(name, value))).consumer(false);
  }

  private static ClientProperties propertiesOf(TestWorkerSettings worker) {
    return new ClientProperties(
        worker.settings(),
        TestWorkerSettings.incarnation("w-0"),
        new SecretFiles(Path.of("secrets")),
        new MemoryBudget(256 << 20));
  }
}
