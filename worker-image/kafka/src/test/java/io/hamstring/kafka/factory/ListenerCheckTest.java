package io.hamstring.kafka.factory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.RunningWorker;
import io.hamstring.kafka.TestWorkerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerCheckTest {

  @Test
  void aWorkerReportsAnHttpPortAsMisconfigured(@TempDir Path folder) throws IOException {
    var http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    http.start();
    var server = "127.0.0.1:" + http.getAddress().getPort();
    try (var worker =
        RunningWorker.copying(
            TestWorkerSettings.readingFrom(server, GroupProtocol.CONSUMER, "in"), folder)) {
      var recovery = worker.awaitReport(report -> report.recovery() != null).recovery();

      assertThat(recovery.cause()).isEqualTo(FailureKind.MISCONFIGURED);
      assertThat(recovery.detail()).startsWith(server + ": this port is not a Kafka listener");
    } finally {
      http.stop(0);
    }
  }
}
