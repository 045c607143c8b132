package io.hamstring.cli.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.hamstring.cli.kubelet.LocalPod;
import io.hamstring.contract.names.LogMarkers;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MarkerFactory;

class StageLogsTest {

  private static final String PIPELINE =
      "{\"spec\": {\"stages\": [{\"name\": \"a\", \"processor\": {\"container\": {}}}]}}";
  private static final String TRACEBACK =
      """
      Traceback (most recent call last):
        File "/app/sidecar.py", line 220, in answer
          stage(record, output)
        File "/app/stage.py", line %d, in process
          totals[name]
      KeyError: '%s'
      """;

  private final List<String> shown = new ArrayList<>();
  private final StageLogs logs = new StageLogs(Json.line(PIPELINE).orElseThrow(), shown::add);

  @TempDir private Path folder;

  @Test
  void aTracebackIsShownOnceForEachPlaceAlsoIfItArrivesInPieces() throws IOException {
    for (var piece : (TRACEBACK.formatted(3, "x") + TRACEBACK.formatted(3, "y")).split("")) {
      append("processor-0.log", piece);
    }
    append("processor-1.log", TRACEBACK.formatted(3, "z") + TRACEBACK.formatted(4, "other"));

    assertThat(shown)
        .startsWith(
            "a | Traceback (most recent call last):",
            "a |   File \"/app/stage.py\", line 3, in process",
            "a |     totals[name]")
        .filteredOn(line -> line.contains("KeyError"))
        .containsExactly("a | KeyError: 'x'", "a | KeyError: 'other'");
  }

  @Test
  void aChainIsShownAsOneWithoutWhatPythonItselfHasCaught() throws IOException {
    var link = "During handling of the above exception, another exception occurred:";
    var internal =
        TRACEBACK
            .formatted(1, "internal")
            .replace("/app/stage", "/usr/lib/python3.11/json/encoder");

    append(
        "processor-0.log",
        String.join(
            "\n" + link + "\n\n",
            internal,
            TRACEBACK.formatted(3, "x"),
            TRACEBACK.formatted(4, "y")));

    assertThat(shown)
        .filteredOn(line -> line.matches("a \\| \\w.*"))
        .containsExactly(
            "a | Traceback (most recent call last):",
            "a | KeyError: 'x'",
            "a | " + link,
            "a | KeyError: 'y'");
  }

  @Test
  void printsAreLimitedAndHideNoException() throws IOException {
    append("processor-0.log", "\u001b[2J" + "x".repeat(3 << 20) + "\n" + "more\n".repeat(500));
    assertThat(shown)
        .hasSize(101)
        .endsWith("stage a has more output; see " + folder.resolve("processor-0.log"));
    assertThat(shown.get(0)).doesNotContain("\u001b").hasSizeLessThan(600);

    for (int line = 0; line < 50; line++) {
      append("processor-0.log", TRACEBACK.formatted(line, "x"));
    }
    assertThat(shown).filteredOn(line -> line.contains("KeyError")).hasSize(20);
  }

  @Test
  void ofAWorkerOnlyTheUsersLinesAndFramesAreShown() throws IOException {
    var cause = new NumberFormatException("-");
    cause.setStackTrace(
        Stream.of("java.lang.Long", "org.example.Parse", "io.hamstring.stage.Adapter")
            .map(type -> new StackTraceElement(type, "run", "Source.java", 7))
            .toArray(StackTraceElement[]::new));
    var thrown = new IllegalStateException("no size", cause);
    thrown.setStackTrace(new StackTraceElement[0]);

    append(
        "worker-0.log",
        entry("io.hamstring.worker", "worker starts", null) + "{\"timestamp\": 1}\n");
    append("worker-0.log", entry("org.example.Parse", "logged", null));
    append("worker-0.log", entry("io.hamstring.worker", "a record failed", thrown).repeat(2));

    assertThat(shown)
        .containsExactly(
            "a | {\"timestamp\": 1}",
            "a | WARN logged",
            "a | a record failed",
            "a | java.lang.IllegalStateException: no size",
            "a | Caused by: java.lang.NumberFormatException: -",
            "a |     at org.example.Parse.run(Source.java:7)",
            "a | (shown once; see " + folder.resolve("worker-0.log") + ")");
  }

  @Test
  void theReasonOfAFailedStartIsShownOnce() throws IOException {
    var message = "the configuration is invalid: config: greeting is missing";

    append(
        "worker-0.log",
        entry("io.hamstring.worker.WorkerMain", message, null, LogMarkers.INVALID_SETTINGS)
            .repeat(2));

    assertThat(shown).containsOnlyOnce("a | " + message);
  }

  @Test
  void aClashOfLibrariesIsShownWithItsRemedy() throws IOException {
    var thrown = new IllegalStateException(new NoSuchMethodError("org.yaml.Parser.<init>()"));

    append(
        "worker-0.log",
        entry("io.hamstring.worker", "the record at 3 waits", thrown, LogMarkers.RECORD_FAILED));

    assertThat(String.join("\n", shown)).contains("org.yaml.Parser", "relocate");
  }

  @Test
  void aLostResultOfASidecarIsKeptAlsoAfterManyPrints() throws IOException {
    append("processor-0.log", "more\n".repeat(500));
    assertThat(logs.lostResults()).isEmpty();

    append("processor-0.log", "ERROR the stage has lost a result: first\n");
    append("processor-1.log", "ERROR the stage has lost a result: second\n");

    assertThat(logs.lostResults()).containsExactly("stage a: the stage has lost a result: first");
  }

  @Test
  void aLostResultOfAWorkerIsShownAndKept() throws IOException {
    var message = "the stage has lost a result: send was called late";

    append(
        "worker-0.log",
        entry("io.hamstring.worker.WorkerMain", message, null, LogMarkers.RESULT_LOST));

    assertThat(shown).containsExactly("a | WARN " + message);
    assertThat(logs.lostResults()).containsExactly("stage a: " + message);
  }

  private static String entry(String logger, String message, Throwable thrown, String... markers) {
    var event =
        new LoggingEvent(
            "", new LoggerContext().getLogger(logger), Level.WARN, message, thrown, null);
    Stream.of(markers).map(MarkerFactory::getMarker).forEach(event::addMarker);
    event.setMDCPropertyMap(Map.of());
    var encoder = new JsonEncoder();
    encoder.setWithSequenceNumber(false);
    encoder.setWithFormattedMessage(true);
    return new String(encoder.encode(event), UTF_8);
  }

  private void append(String file, String text) throws IOException {
    Files.writeString(
        folder.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    logs.poll(
        List.of(new LocalPod("n", "p", "a", "", Optional.empty(), folder.resolve("worker-0.log"))));
  }
}
