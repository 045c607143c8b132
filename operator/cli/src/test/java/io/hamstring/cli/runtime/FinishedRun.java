package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The exit code of a run with {@code --once}, and all that it has printed. */
record FinishedRun(int code, String text) {

  static FinishedRun of(Path pipeline, String... options) {
    return withClasses(Path.of("target/test-classes"), pipeline, options);
  }

  static FinishedRun withClasses(Path classes, Path pipeline, String... options) {
    var arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of(
            pipeline.toString(),
            "--once",
            "--timeout=4m",
            "--classpath=" + classes,
            "--output=" + pipeline.resolveSibling("output")));
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);
    int code =
        LocalRunMain.commandLine(out)
            .setErr(new PrintWriter(out, true, UTF_8))
            .execute(arguments.toArray(String[]::new));
    return new FinishedRun(code, printed.toString(UTF_8));
  }

  /** The values that the last run of this pipeline has written to a topic. */
  static List<String> values(Path pipeline, String topic) throws IOException {
    return Files.readAllLines(pipeline.resolveSibling("output/" + topic + ".jsonl")).stream()
        .map(line -> Json.line(line).orElseThrow().path("value").asText())
        .toList();
  }
}
