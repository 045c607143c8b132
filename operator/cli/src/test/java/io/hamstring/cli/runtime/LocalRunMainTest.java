package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalRunMainTest {

  private static final int USAGE = 2;

  @TempDir private Path folder;
  private Path pipeline;

  @BeforeEach
  void writePipeline() throws IOException {
    pipeline =
        Files.writeString(
            folder.resolve("pipeline.yaml"),
            """
            kind: HamstringPipeline
            metadata: {name: dns}
            spec: {stages: [{name: logserver}, {name: dga-detector}]}
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--kill nonsense",
        "--kill alerter@1",
        "--records 0",
        "--records many",
        "--input absent.json",
        "--alerts absent/alerts.json",
        "--timeout soon",
        "--input-format records",
        "--output pom.xml",
        "--kafka localhost",
        "--confirm-group g",
        "--unknown",
        "one.yaml two.yaml"
      })
  void invalidOptionsAreUsageErrors(String arguments) {
    var all = new ArrayList<>(List.of(arguments.split(" ")));
    if (arguments.startsWith("--")) {
      all.add(pipeline.toString());
    }
    var errors = new StringWriter();

    int code =
        LocalRunMain.commandLine(System.out)
            .setErr(new PrintWriter(errors))
            .execute(all.toArray(String[]::new));

    assertThat(code).isEqualTo(USAGE);
    assertThat(errors.toString()).contains(arguments.startsWith("--") ? all.get(0) : all.get(1));
  }
}
