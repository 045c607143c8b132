package io.hamstring.e2e.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.DrillOptions.Fencing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class DeprecatedDrillOptionsTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "--guard off, OFF",
    "--guard on, ON",
    "--guard off --fencing on, OFF",
    "--guard on --fencing off, OFF"
  })
  void guardWinsOverTheDefaultOfFencing(String arguments, Fencing expected) {
    assertThat(drills(arguments))
        .singleElement()
        .returns(expected, drill -> drill.fencing)
        .returns(folder, drill -> drill.report);
  }

  @Test
  void bothMakesADrillForEachCombination() {
    assertThat(drills("--protocol=both --guard both --runs 3"))
        .allMatch(drill -> drill.runs == 3)
        .extracting(drill -> folder.relativize(drill.report).toString())
        .containsExactlyInAnyOrder(
            "classic-sigkill-fencing-on",
            "classic-sigkill-fencing-off",
            "consumer-sigkill-fencing-on",
            "consumer-sigkill-fencing-off");
  }

  @Test
  void noRunStartsAfterTheTimeIsOver() {
    assertThat(execute("--protocol both --mode all --guard both --warm-up --within 0s")).isZero();
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"--resume, 0", "--resume --takeover-bound 1s, 1", "--resume --guard off, 2"})
  void resumeJudgesTheStoredRunsAndRefusesOtherSettings(String arguments, int exitCode)
      throws IOException {
    new DrillReport(drills("--runs 1").get(0))
        .add("run-1", new DrillRun.Result("w-0", 2.0, 0.1, null, 0, 0, true, 0.5, List.of()));
    var before = Files.readString(folder.resolve("report.json"));

    assertThat(execute(arguments)).isEqualTo(exitCode);
    assertThat(folder.resolve("report.json")).hasContent(before);
  }

  private int execute(String arguments) {
    return DrillMain.commandLine().execute(withReport(arguments));
  }

  private List<DrillOptions> drills(String arguments) {
    var options = new DrillOptions();
    new CommandLine(options)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(withReport(arguments));
    return options.deprecated.expand(options);
  }

  private String[] withReport(String arguments) {
    return Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--report=" + folder))
        .toArray(String[]::new);
  }
}
