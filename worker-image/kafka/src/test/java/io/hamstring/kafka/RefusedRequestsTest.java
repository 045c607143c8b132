package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How often a worker repeats requests that the brokers refuse for a while. */
@Tag("slow")
@ExtendWith(SharedKafkaExtension.class)
class RefusedRequestsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final AtomicInteger refusals = new AtomicInteger();
  private volatile long firstRefusalAt;

  @ParameterizedTest
  @EnumSource(names = {"INIT_PRODUCER_ID", "TXN_OFFSET_COMMIT", "END_TXN"})
  void loadingCoordinatorGetsFewRequests(ApiKeys api, TestKafka kafka) throws IOException {
    var loading = Duration.ofSeconds(Integer.getInteger("hamstring.loading.seconds", 1));
    var output = kafka.createTopic(1);
    try (var relay = refusing(kafka, api, Errors.COORDINATOR_LOAD_IN_PROGRESS, loading);
        var copy = copy(kafka, relay, output, Map.of())) {
      await().atMost(PATIENCE.plus(loading)).until(() -> copy.report().counters().recordsIn() == 1);
    }

    System.out.printf("%s: %s requests in %d s%n", api, refusals, loading.toSeconds());
    assertThat(kafka.values(output)).containsExactly("a");
    assertThat(refusals.longValue()).isBetween(1L, 40 + 20 * loading.toSeconds());
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCE", "TXN_OFFSET_COMMIT", "END_TXN"})
  void abortableTransactionIsReportedAsRefusedUntilTheNextCommit(ApiKeys api, TestKafka kafka)
      throws IOException {
    var output = kafka.createTopic(1);
    try (var relay = refusing(kafka, api, Errors.TRANSACTION_ABORTABLE, PATIENCE);
        var copy = copy(kafka, relay, output, Map.of())) {
      var report = await().atMost(PATIENCE).until(copy::report, one -> one.counters().aborts() > 1);

      assertThat(report.diagnostics().problem(WorkerProblem.Kind.TRANSACTION_REFUSED))
          .as("%s", report)
          .hasValueSatisfying(
              problem -> assertThat(problem.detail()).contains("TransactionAbortableException"));

      firstRefusalAt -= PATIENCE.toNanos();
      await().atMost(PATIENCE).until(() -> copy.report().counters().recordsIn() == 1);
      assertThat(copy.report().diagnostics().problems()).isEmpty();
    }
    assertThat(kafka.values(output)).containsExactly("a");
  }

  @Test
  @Tag("nightly")
  void refusedLoginIsRepeatedAsInAnOutage() throws IOException {
    var security = BrokerSecurity.plain(Map.of("copy", "secret"));
    var busy = Duration.ofSeconds(10);
    try (var kafka =
            TestKafka.start(BrokerOptions.forTests(folder.resolve("broker")).with(security));
        var relay =
            refusing(kafka, ApiKeys.SASL_AUTHENTICATE, Errors.SASL_AUTHENTICATION_FAILED, busy);
        var copy =
            copy(kafka, relay, kafka.createTopicNamed("out", 1), security.clientSettings("copy"))) {
      await()
          .atMost(PATIENCE)
          .until(
              () -> copy.report().recovery(),
              recovery ->
                  recovery != null
                      && recovery.cause() == FailureKind.NOT_AUTHORIZED
                      && recovery.attempt() > 1);
      await().atMost(PATIENCE).until(() -> copy.report().counters().recordsIn() == 1);

      assertThat(kafka.values("out")).containsExactly("a");
    }
  }

  /** Responds with an error for some time, from the first such request on. */
  private BrokerRelay refusing(TestKafka kafka, ApiKeys api, Errors error, Duration time)
      throws IOException {
    BrokerRelay.Interceptor interceptor =
        (request, broker) -> {
          var header = RequestHeader.parse(ByteBuffer.wrap(request));
          if (refusals.get() == 0) {
            firstRefusalAt = System.nanoTime();
          }
          if (header.apiKey() != api || System.nanoTime() - firstRefusalAt > time.toNanos()) {
            return broker.send(request);
          }
          refusals.incrementAndGet();
          return BrokerRelay.refusing(error).send(request);
        };
    return new BrokerRelay(kafka.broker().bootstrapServers(), null, interceptor, threads);
  }

  private ExactlyOnceProcessor copy(
      TestKafka kafka, BrokerRelay relay, String output, Map<String, String> login)
      throws IOException {
    var input = kafka.createTopic(1);
    kafka.write(input, 0, "a");
    return ExactlyOnceProcessor.builder(relay.bootstrapServers(), "copy-" + input)
        .from(input)
        .to(output)
        .stateFolder(folder.resolve("state"))
        .clientProperties(login)
        .start((record, result) -> result.send(record.key(), record.value()));
  }
}
