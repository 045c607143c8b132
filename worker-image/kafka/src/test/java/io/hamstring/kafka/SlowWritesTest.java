package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerProblem.Kind;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests real brokers that delay or refuse writes. */
@Tag("nightly")
@ExtendWith(SharedKafkaExtension.class)
class SlowWritesTest {

  @TempDir Path folder;

  @Test
  void underAQuotaNoOutputIsWrittenInVain(TestKafka kafka) throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    kafka.write(in, 0, Collections.nCopies(30_000, "x".repeat(1_000)).toArray(String[]::new));
    var servers = kafka.broker().bootstrapServers();
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      var client =
          new ClientQuotaEntity(
              Map.of(ClientQuotaEntity.CLIENT_ID, TestWorkerSettings.incarnation(in).instanceId()));
      var quota = new ClientQuotaAlteration.Op("producer_byte_rate", 200_000.0);
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(quota))))
          .all()
          .get();
    }
    var settings =
        TestWorkerSettings.readingFrom(servers, GroupProtocol.CONSUMER, in)
            .writingTo(out)
            .withTimeouts(Timeouts.DEFAULT);

    try (var worker = RunningWorker.copying(settings, folder)) {
      worker.awaitRecordsIn(5_000);
      var report = worker.awaitRecordsIn(12_000);

      assertThat(report.counters().aborts()).isZero();
      assertThat(report.diagnostics().problem(Kind.THROTTLED)).isPresent();
    }
  }

  @Test
  void tooFewInSyncReplicasAreReportedUntilAWriteSucceeds() throws Exception {
    try (var cluster = BrokerCluster.start(BrokerOptions.forTests(folder.resolve("brokers")), 3);
        var kafka = TestKafka.connect(cluster.node(1));
        var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("in", 1, (short) 3),
                  new NewTopic("out", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"))))
          .all()
          .get();
      var settings =
          TestWorkerSettings.readingFrom(cluster.bootstrapServers(), GroupProtocol.CLASSIC, "in")
              .writingTo("out")
              .withTimeouts(Timeouts.DEFAULT);
      kafka.write("in", 0, "a");
      try (var worker = RunningWorker.copying(settings, folder)) {
        worker.awaitRecordsIn(1);
        cluster.node(3).stop();
        kafka.write("in", 0, "b");

        var problems =
            worker
                .awaitReport(report -> !report.diagnostics().problems().isEmpty())
                .diagnostics()
                .problems();
        cluster.node(3).start();

        assertThat(problems)
            .extracting(WorkerProblem::kind, WorkerProblem::detail)
            .containsExactly(
                tuple(
                    Kind.TOO_FEW_IN_SYNC_REPLICAS,
                    "out-0 has 2 of 3 replicas in sync, and min.insync.replicas is 3"));
        assertThat(worker.awaitRecordsIn(2).diagnostics().problems()).isEmpty();
      }
      assertThat(kafka.values("out")).containsExactly("a", "b");
    }
  }
}
