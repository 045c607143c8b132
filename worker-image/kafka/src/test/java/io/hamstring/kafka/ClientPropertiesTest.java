package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.recovery.client.MemoryBudget;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientPropertiesTest {

  private static final String RECEIVE = "receive.buffer.bytes";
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

  private static ClientProperties propertiesOf(TestWorkerSettings worker) {
    return new ClientProperties(
        worker.settings(),
        TestWorkerSettings.incarnation("w-0"),
        new SecretFiles(Path.of("secrets")),
        new MemoryBudget(256 << 20));
  }
}
