package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.broker.BrokerSecurity;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.view.ProgressDisplay;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("nightly")
class DeadBrokerTest {

  @TempDir private Path folder;

  @Test
  @Timeout(180)
  void runFailsAtOnceWhenTheBrokerHasEnded() throws Exception {
    var file =
        Files.writeString(
            folder.resolve("pipeline.yaml"),
            """
            kind: HamstringPipeline
            metadata: {name: dns}
            spec:
              kafka: {bootstrapServers: "kafka:9092"}
              stages: [{name: alerter, type: alerter, inputs: {topics: [a]}, outputs: {topics: [b]}}]
            """);
    var options =
        CommandLine.populateCommand(new RunOptions(), "--once", "--records=10", file.toString());
    var progressDisplay = new ProgressDisplay(new PrintStream(OutputStream.nullOutputStream()));
    var pods = KubeletSettings.of(folder.resolve("pods"), List.of("false"));
    try (var cluster =
            LocalCluster.start(folder, pods, BrokerSecurity.NONE, UnaryOperator.identity());
        var run =
            new PipelineRun(
                options,
                cluster,
                options.pipelineFile(),
                progressDisplay,
                new ReportFile(folder, options.pipelineFile()),
                null,
                null)) {
      cluster.broker().kill();

      assertThatThrownBy(run::awaitWorkers)
          .isInstanceOf(RunFailedException.class)
          .hasMessageContaining("broker process exited unexpectedly");
    }
  }
}
