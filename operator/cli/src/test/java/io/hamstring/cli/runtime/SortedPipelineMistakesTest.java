package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.validation.ValidateCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Validates the manual's sorted pipeline, and variants with a mistake. */
class SortedPipelineMistakesTest {

  @TempDir private Path folder;
  private final StringWriter printed = new StringWriter();

  @Test
  void theManualsPipelineHasNoWarning() throws IOException {
    assertThat(validate(SortedPipeline.text())).as(printed.toString()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'lateness: 30s, '   | ''                       | :16: | config.lateness
          'late: forward'     | 'late: reject'           | :1   | deadLetterTopic
          'key: /orderId'     | 'key: orderId'           | :10: | must be a JSON pointer
          '[by-order]}'       | '[by-order], topics: [a]}' | :14: | inputs
          '[order-events]'    | '[orders]'               | :    | cycle
          """)
  void aMistakeInTheChainIsReportedWithItsLine(
      String right, String wrong, String line, String message) throws IOException {
    assertThat(validate(SortedPipeline.text().replace(right, wrong))).isOne();
    assertThat(printed.toString()).containsSubsequence("pipeline.yaml" + line, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30s | --advance=1h                            | --advance requires --once
          30s | --once --advance=1h --kafka=localhost:1 | --advance cannot be used with --kafka
          30s | --once --advance=30s                    | longer than the pipeline's total lateness of 30s
          48h | --once                                  | add --advance 72h
          """)
  void anUnusableAdvanceIsRefusedBeforeAnythingStarts(
      String lateness, String options, String message) throws IOException {
    var arguments = new ArrayList<>(List.of(options.split(" ")));
    arguments.add(write(SortedPipeline.text().replace("30s", lateness)));

    int code = execute(LocalRunMain.commandLine(System.out), arguments.toArray(String[]::new));

    assertThat(printed.toString()).contains(message);
    assertThat(code).isEqualTo(ExitStatus.USAGE.code());
  }

  private int validate(String pipeline) throws IOException {
    var out = new ByteArrayOutputStream();
    var command = new ValidateCommand(InputStream.nullInputStream(), new PrintStream(out));
    int code = execute(LocalRunMain.commandLine(command), "--strict", write(pipeline));
    printed.write(out.toString(StandardCharsets.UTF_8));
    return code;
  }

  private String write(String pipeline) throws IOException {
    return Files.writeString(folder.resolve("pipeline.yaml"), pipeline).toString();
  }

  private int execute(CommandLine command, String... arguments) {
    var writer = new PrintWriter(printed, true);
    return command.setOut(writer).setErr(writer).execute(arguments);
  }
}
