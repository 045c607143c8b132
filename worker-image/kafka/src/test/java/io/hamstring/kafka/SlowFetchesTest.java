package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests real brokers whose answers to fetches are lost or delayed. */
@Tag("nightly")
@ExtendWith(SharedKafkaExtension.class)
class SlowFetchesTest {

  private static final String LARGE = "x".repeat(20_000);

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @TempDir Path folder;
  private final TestKafka kafka;
  private final String in;
  private final String out;

  SlowFetchesTest(TestKafka kafka) {
    this.kafka = kafka;
    this.in = kafka.createTopic(1);
    this.out = kafka.createTopic(1);
  }

  @ParameterizedTest
  @EnumSource
  void lostLargeResponsesAreReportedUntilTheyArrive(GroupProtocol protocol) throws Exception {
    var largest = new AtomicInteger(1_400);
    BrokerRelay.Interceptor network =
        (request, broker) -> {
          var answer = broker.send(request);
          return answer.length > largest.get() ? null : answer;
        };
    kafka.write(in, 0, "small");
    try (var relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, network, threads);
        var worker = RunningWorker.copying(settings(relay.bootstrapServers(), protocol), folder)) {
      worker.awaitRecordsIn(1);
      kafka.write(in, 0, LARGE);

      var report = worker.awaitReport(one -> timeouts(one).isPresent());
      assertThat(timeouts(report).orElseThrow().detail()).contains("from broker 1 time out");

      largest.set(Integer.MAX_VALUE);
      worker.awaitRecordsIn(2);
      worker.awaitReport(one -> timeouts(one).isEmpty());
    }
    assertThat(kafka.values(out)).containsExactly("small", LARGE);
  }

  @Test
  void aQuotaIsNoTimeout() throws Exception {
    var servers = kafka.broker().bootstrapServers();
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      var client =
          new ClientQuotaEntity(
              Map.of(ClientQuotaEntity.CLIENT_ID, TestWorkerSettings.incarnation(in).instanceId()));
      var quota = new ClientQuotaAlteration.Op("consumer_byte_rate", 3_000.0);
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(quota))))
          .all()
          .get();
    }
    try (var worker = RunningWorker.copying(settings(servers, GroupProtocol.CLASSIC), folder)) {
      for (int written = 1; written <= 4; written++) {
        int expected = written;
        kafka.write(in, 0, LARGE);

        var report =
            worker.awaitReport(
                one -> one.counters().recordsIn() == expected || timeouts(one).isPresent());

        assertThat(timeouts(report)).isEmpty();
      }
    }
  }

  private TestWorkerSettings settings(String servers, GroupProtocol protocol) {
    return TestWorkerSettings.readingFrom(servers, protocol, in)
        .writingTo(out)
        .withConsumer(Map.of("request.timeout.ms", "3000"));
  }

  private static Optional<WorkerProblem> timeouts(WorkerReport report) {
    return report.diagnostics().problem(WorkerProblem.Kind.FETCHES_TIME_OUT);
  }
}
