package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.recovery.client.MemoryBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Asks the kernel when it will probe the connections of real clients to a silent server. */
@EnabledOnOs(OS.LINUX)
class KeepAliveProbesTest {

  private static final String KEEP_ALIVE_TIMER = "02:";

  private ServerSocket server;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
  }

  @AfterEach
  void stopListening() throws IOException {
    server.close();
  }

  @Test
  void aProducerProbesEarly() {
    var producer = new KafkaProducer<byte[], byte[]>(properties(GroupProtocol.CLASSIC).producer());
    try {
      awaitEarlyProbe(() -> {});
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  @Test
  void anAdminClientProbesEarlyAlsoAfterItHasConnectedAgain() throws IOException {
    var admin = Admin.create(properties(GroupProtocol.CLASSIC).admin());
    try {
      awaitEarlyProbe(() -> {});
      server.accept().close();
      try (var second = server.accept()) {
        assertThat(second.getInputStream().read()).isNotNegative();
        awaitEarlyProbe(() -> {});
      }
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aConsumerProbesEarly(GroupProtocol protocol) {
    var bytes = new ByteArrayDeserializer();
    var consumer = new KafkaConsumer<>(properties(protocol).consumer(false), bytes, bytes);
    try {
      consumer.subscribe(List.of("in"));
      awaitEarlyProbe(() -> consumer.poll(Duration.ofMillis(20)));
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  private void awaitEarlyProbe(Runnable poll) {
    await()
        .pollInSameThread()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () -> {
              poll.run();
              assertThat(timesUntilProbe())
                  .isNotEmpty()
                  .allMatch(time -> time.compareTo(Duration.ofSeconds(2)) <= 0);
            });
  }

  /** The third column has the peer, and the sixth has the timer, in hundredths of a second. */
  private List<Duration> timesUntilProbe() throws IOException {
    var lines = new ArrayList<String>();
    for (var table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.exists(table)) {
        lines.addAll(Files.readAllLines(table));
      }
    }
    return lines.stream()
        .map(line -> List.of(line.trim().split(" +")))
        .filter(columns -> columns.get(2).endsWith(":%04X".formatted(server.getLocalPort())))
        .map(columns -> columns.get(5))
        .filter(timer -> timer.startsWith(KEEP_ALIVE_TIMER))
        .map(timer -> Long.parseLong(timer.substring(KEEP_ALIVE_TIMER.length()), 16))
        .map(hundredths -> Duration.ofMillis(10 * hundredths))
        .toList();
  }

  private ClientProperties properties(GroupProtocol protocol) {
    return new ClientProperties(
        TestWorkerSettings.readingFrom("127.0.0.1:" + server.getLocalPort(), protocol, "in")
            .settings(),
        TestWorkerSettings.incarnation("w-0"),
        new SecretFiles(Path.of("secrets")),
        new MemoryBudget(256 << 20));
  }
}
