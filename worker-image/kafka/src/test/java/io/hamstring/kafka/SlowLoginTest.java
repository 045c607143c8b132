package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.BrokerSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins that take longer than the first limits for a connection. */
@Tag("nightly")
class SlowLoginTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration LOGIN = Duration.ofSeconds(4);

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private volatile Duration laterLogin = Duration.ZERO;

  @Test
  void programsConnectOrNameTheWrongPassword() throws IOException {
    var options =
        BrokerOptions.forTests(folder.resolve("broker"))
            .with(security("secret"))
            .with("connection.failed.authentication.delay.ms", "5000");
    try (var kafka = TestKafka.start(options);
        var slow = relay(kafka, () -> LOGIN);
        var slowLater = relay(kafka, () -> laterLogin);
        var starting = copy(kafka, "starting", slow.bootstrapServers(), "secret");
        var running = copy(kafka, "running", slowLater.bootstrapServers(), "secret");
        var refused = copy(kafka, "refused", kafka.broker().bootstrapServers(), "old")) {
      await().atMost(PATIENCE).until(() -> running.report().counters().recordsIn() == 1);
      laterLogin = LOGIN;
      slowLater.disconnectClients();
      kafka.write("running-in", 0, "b");

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(refused.report().recovery())
                      .asString()
                      .contains("NOT_AUTHORIZED", "check the credentials"));
      await()
          .atMost(PATIENCE)
          .until(starting::report, report -> report.counters().recordsIn() == 1);
      await().atMost(PATIENCE).until(running::report, report -> report.counters().recordsIn() == 2);
      assertThat(kafka.values("starting-out")).containsExactly("a");
      assertThat(kafka.values("running-out")).containsExactly("a", "b");
    }
  }

  private BrokerRelay relay(TestKafka kafka, Supplier<Duration> login) throws IOException {
    return new BrokerRelay(
        kafka.broker().bootstrapServers(), null, BrokerRelay.slowLogin(login), threads);
  }

  private ExactlyOnceProcessor copy(TestKafka kafka, String name, String servers, String password)
      throws IOException {
    var in = kafka.createTopicNamed(name + "-in", 1);
    kafka.write(in, 0, "a");
    return ExactlyOnceProcessor.builder(servers, name)
        .from(in)
        .to(kafka.createTopicNamed(name + "-out", 1))
        .stateFolder(folder.resolve(name))
        .clientProperties(security(password).clientSettings("copy"))
        .start((record, output) -> output.send(record.key(), record.value()));
  }

  private static BrokerSecurity security(String password) {
    return BrokerSecurity.plain(Map.of("copy", password));
  }
}
