package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the generated Python project with a bug in its stage. */
@Tag("slow")
class PythonBugRunTest {

  private static final Path TEMPLATE = Path.of("src/package/templates/python");
  private static final String STAGE =
      """
      import sidecar
      sidecar.serve(lambda record, output: output.send(record.key, record.value["cents"]))
      """;

  @TempDir private Path folder;

  @Test
  void theSummaryLeadsToTheTraceback() throws IOException {
    Files.copy(TEMPLATE.resolve("sidecar.py"), folder.resolve("sidecar.py"));
    Files.writeString(folder.resolve("order_totals.py"), STAGE);
    var pipeline =
        Files.readString(TEMPLATE.resolve("pipeline.yaml"))
            .replace("@name@", "shop")
            .replace("onPoison:", "onPoison:\n        outageTolerance: 1s");
    var orders = "{\"key\": \"ada\", \"value\": {}}\n";
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);

    int code =
        LocalRunMain.commandLine(out)
            .setErr(new PrintWriter(out, true, UTF_8))
            .execute(
                Files.writeString(folder.resolve("pipeline.yaml"), pipeline).toString(),
                "--once",
                "--timeout=4m",
                "--input=" + Files.writeString(folder.resolve("orders.jsonl"), orders),
                "--input-format=records");

    var text = printed.toString(UTF_8);
    assertThat(code).as(text).isZero();
    assertThat(text).contains("totals rejected: 1", "KeyError('cents')", "processor log: ");
    var log = text.split("processor log: ", 2)[1].lines().findFirst().orElseThrow();
    assertThat(Path.of(log)).content(UTF_8).contains("order_totals.py", "KeyError: 'cents'");
  }
}
