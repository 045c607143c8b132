package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.WorkerPods;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reports of workers that are newer than the operator. */
class ReportFormatTest {

  private static String text(WorkerReport report) throws IOException {
    return JsonMapper.builder().addModule(new JavaTimeModule()).build().writeValueAsString(report);
  }

  private static WorkerReport scraped(String body) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/report",
        exchange -> {
          var bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    try {
      var uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/report");
      var pod = WorkerPods.running("w-0", uri);
      var observation =
          new WorkerReportPoller(new WorkerClient(WorkerReportPoller.TIMEOUT))
              .pollAll(List.of(pod))
              .join()
              .get(pod);
      assertThat(observation.noReportReason()).isNull();
      return observation.report();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void unknownCausesInReportsAreIgnored() throws IOException {
    var body =
        text(Report.of("w-0", 1)
                .recovering(FailureKind.TRANSPORT_LOST, 5)
                .recovered(FailureKind.TRANSPORT_LOST, 1)
                .recovered(FailureKind.MEMBERSHIP_LOST, 2)
                .report())
            .replace("TRANSPORT_LOST", "SOMETHING_NEW")
            .replace("\"recoveries\":{}", "\"recoveries\":{\"SOMETHING_NEW\":2,\"STALE_BATCH\":1}");
    assertThat(body).contains("SOMETHING_NEW\":2");

    var report = scraped(body);

    assertThat(report.pod()).isEqualTo("w-0");
    assertThat(report.recovery()).isNull();
    assertThat(report.recoveries())
        .extracting(WorkerReport.RecoveryReport::cause)
        .containsExactly(FailureKind.MEMBERSHIP_LOST);
    assertThat(report.counters().recoveries()).isEqualTo(Map.of(FailureKind.STALE_BATCH, 1L));
  }

  @Test
  void waitReasonOfANewerWorkerIsAccepted() throws IOException {
    var body =
        text(Report.of("w-0", 1).waiting(3, WaitReason.LEADER).report())
            .replace("LEADER", "SOMETHING_NEW");

    var partition = scraped(body).partitions().get(0);

    assertThat(partition.waiting().reason()).isNull();
    assertThat(partition.waiting().offset()).isEqualTo(5);
  }
}
