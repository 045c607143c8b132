package io.hamstring.e2e.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.e2e.drill.DrillOptions.Fault;
import io.hamstring.e2e.drill.DrillOptions.Fencing;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class DrillMainTest {

  private static final int USAGE = 2;

  @Test
  void parsesAllOptions() {
    var options = new DrillOptions();

    new CommandLine(options)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(
            ("--protocol classic --mode sigterm --fencing off --standby 1 --runs 8 --seed 7"
                    + " --report /r --takeover-bound 10s --kubelet-delay 2s --return-after 5s --rate 100")
                .split(" "));

    assertThat(options)
        .returns(GroupProtocol.CLASSIC, parsed -> parsed.protocol)
        .returns(Fault.SIGTERM, parsed -> parsed.fault)
        .returns(Fencing.OFF, parsed -> parsed.fencing)
        .returns(1, parsed -> parsed.standby)
        .returns(8, parsed -> parsed.runs)
        .returns(100, parsed -> parsed.rate)
        .returns(7L, parsed -> parsed.seed)
        .returns(Path.of("/r"), parsed -> parsed.report)
        .returns(Duration.ofSeconds(2), parsed -> parsed.kubeletDelay)
        .returns(Duration.ofSeconds(10), parsed -> parsed.maxTakeover)
        .returns(Duration.ofSeconds(5), parsed -> parsed.returnAfter);
  }

  @Test
  void killsOneWorkerByDefault() {
    assertThat(new DrillOptions())
        .returns(GroupProtocol.CONSUMER, options -> options.protocol)
        .returns(Fault.SIGKILL, options -> options.fault)
        .returns(Fencing.ON, options -> options.fencing)
        .returns(0, options -> options.standby)
        .returns(1, options -> options.runs)
        .returns(300, options -> options.rate)
        .returns(1L, options -> options.seed)
        .returns(Duration.ZERO, options -> options.kubeletDelay)
        .returns(null, options -> options.maxTakeover)
        .returns(null, options -> options.returnAfter);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--protocol neither",
        "--mode sigint",
        "--fencing perhaps",
        "--runs many",
        "--runs 0",
        "--standby 1 --protocol classic",
        "--rate 1000",
        "--takeover-bound soon",
        "--return-after 5s --mode restart",
        "--takeover-ratio 0",
        "--takeover-ratio 0.1 --fencing off",
        "--takeover-ratio 0.1 --mode restart",
        "--unknown"
      })
  void invalidOptionsAreUsageErrors(String arguments) {
    var errors = new StringWriter();

    int code =
        DrillMain.commandLine().setErr(new PrintWriter(errors)).execute(arguments.split(" "));

    assertThat(code).isEqualTo(USAGE);
    assertThat(errors.toString()).contains(arguments.split(" ")[0]);
  }
}
