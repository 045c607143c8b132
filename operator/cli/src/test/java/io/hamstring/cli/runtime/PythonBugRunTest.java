package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the generated Python project with the usual mistakes. */
class PythonBugRunTest {

  private static final Path TEMPLATE = Path.of("src/package/templates/python");

  @TempDir private Path folder;

  @Test
  @Tag("slow")
  void linesKeepTheirOrderAndTheTerminalShowsPrintsAndEachExceptionOnce() throws IOException {
    var numbers = IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();
    var lines = new ArrayList<String>();
    var random = new Random(1);
    numbers.forEach(
        n ->
            lines.add(
                "{\"cents\": %s, \"noise\": %s}".formatted(n, random.longs(5).boxed().toList())));
    lines.addAll(1_000, List.of("{}", "{}"));
    var pipeline =
        project(
            "print('got', record.value); output.send('all', record.value['cents'], timestamp=1234)",
            "onPoison:",
            "onPoison:\n        outageTolerance: 1s\n        rejectDataErrors: true");

    var oldRequest = "\n  replays: [{stage: totals, id: old, action: keepState}]";
    Files.writeString(pipeline, Files.readString(pipeline) + oldRequest);

    var run = FinishedRun.of(pipeline, "--input=" + Files.write(folder.resolve("in"), lines));

    assertThat(run.code()).as(run.text()).isZero();
    assertThat(FinishedRun.values(pipeline, "customer-totals")).isEqualTo(numbers);
    assertThat(Files.readAllLines(folder.resolve("output/customer-totals.jsonl")))
        .allMatch(line -> line.contains("\"timestamp\":1234,"));
    assertThat(run.text())
        .contains("replays     ignored", "totals rejected: 2", "totals | got {'cents': 0,")
        .containsOnlyOnce("order_totals.py\", line 3, in process")
        .containsOnlyOnce("totals | KeyError: 'cents'")
        .doesNotContain("got {'cents': 2999,")
        .endsWith("; 2 went to a dead-letter topic\n");
    var log = run.text().split("processor log: ", 2)[1].lines().findFirst().orElseThrow();
    assertThat(Path.of(log)).content(UTF_8).contains("got {'cents': 2999,", "KeyError: 'cents'");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          output.set_state(1)    | set config.sidecar.state to true
          import no_such_library | No module named 'no_such_library'
          output.send(None, 1)   | the stage has no output topic
          output.send(           | SyntaxError
          """)
  void theRunEndsWhenOnlyAnEditCanHelp(String statement, String cause) throws IOException {
    var pipeline = project(statement, "state: true|outputs:\\s+topics: .*", "");

    var run =
        FinishedRun.of(
            pipeline,
            "--input=" + TEMPLATE.resolveSibling("common/orders.jsonl"),
            "--input-format=records");

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.FAILED.code());
    assertThat(run.text()).contains(cause, "stage totals cannot");
  }

  private Path project(String statement, String pattern, String replacement) throws IOException {
    Files.copy(TEMPLATE.resolve("sidecar.py"), folder.resolve("sidecar.py"));
    Files.write(
        folder.resolve("order_totals.py"),
        List.of(
            "import sidecar",
            "def process(record, output):",
            "    " + statement,
            "sidecar.serve(process)"));
    return Files.writeString(
        folder.resolve("pipeline.yaml"),
        Files.readString(TEMPLATE.resolve("pipeline.yaml"))
            .replace("@name@", "shop")
            .replaceAll(pattern, replacement));
  }
}
