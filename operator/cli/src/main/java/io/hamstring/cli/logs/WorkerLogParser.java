package io.hamstring.cli.logs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.hamstring.contract.names.LogMarkers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts the output and exceptions of the user's code from a worker's JSON log. */
record WorkerLogParser(StageConsole console, Path log) implements Consumer<String> {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern NON_USER_CLASS =
      Pattern.compile(
          "(io\\.hamstring|io\\.micrometer|org\\.apache\\.kafka|picocli|java|jdk|sun)\\.");
  private static final Pattern LINKAGE_ERROR =
      Pattern.compile(
          "java\\.lang\\.(NoSuchMethod|NoSuchField|AbstractMethod|IncompatibleClassChange|Verify)Error");
  private static final String LINKAGE_ERROR_REMEDY =
      "Possible library version conflict. If the worker includes the library, the worker's"
          + " version takes precedence. Update the dependency that calls the library, or relocate"
          + " the library with maven-shade-plugin; see"
          + " operator/docs/deploy-stage.md#dependency-conflicts";
  private static final int MAX_FRAMES = 10;
  private static final int MAX_CAUSES = 5;

  @Override
  public void accept(String line) {
    var entry = entryOf(line);
    if (!entry.has("loggerName")) {
      console.line(line, log);
      return;
    }
    var message = entry.path("formattedMessage").asText();
    var marker = entry.path("markers").path(0).asText();
    boolean isOfUser = isOfUser(entry.path("loggerName"));
    if (entry.hasNonNull("throwable")) {
      showException(
          message,
          entry.get("throwable"),
          isOfUser
              || marker.equals(LogMarkers.RECORD_FAILED)
              || marker.equals(LogMarkers.INVALID_SETTINGS));
    } else if (marker.equals(LogMarkers.INVALID_SETTINGS)) {
      console.exception(List.of(message), List.of(message), log);
    } else if (isOfUser || marker.equals(LogMarkers.RESULT_LOST)) {
      console.line(entry.path("level").asText() + " " + message, log);
    }
    if (marker.equals(LogMarkers.RESULT_LOST)) {
      console.lostResult(message);
    }
  }

  private static JsonNode entryOf(String line) {
    try {
      return line.startsWith("{\"timestamp\"") ? JSON.readTree(line) : MissingNode.getInstance();
    } catch (JsonProcessingException printed) {
      return MissingNode.getInstance();
    }
  }

  private void showException(String message, JsonNode thrown, boolean isOfStage) {
    var causes =
        Stream.iterate(thrown, JsonNode::isObject, cause -> cause.path("cause"))
            .limit(MAX_CAUSES)
            .toList();
    boolean hasFrames = causes.stream().anyMatch(cause -> !frames(cause).isEmpty());
    var origin = new ArrayList<String>();
    var text = new ArrayList<>(List.of(message));
    for (var cause : causes) {
      var type = cause.path("className").asText();
      text.add(
          (origin.isEmpty() ? "" : "Caused by: ") + type + ": " + cause.path("message").asText());
      text.addAll(frames(cause));
      origin.add(type);
      origin.addAll(frames(cause));
    }
    if (origin.stream().anyMatch(LINKAGE_ERROR.asMatchPredicate())) {
      text.add(LINKAGE_ERROR_REMEDY);
    }
    if (hasFrames || isOfStage) {
      console.exception(origin, hasFrames ? text : List.of(message), log);
    }
  }

  /**
   * The stack frames that do not belong to Hamstring, its core libraries or the JDK. A long trace
   * is shortened in the middle, so that it still shows where a library threw the exception and
   * where the stage called that library.
   */
  private static List<String> frames(JsonNode thrown) {
    var frames = new ArrayList<String>();
    for (var frame : thrown.path("stepArray")) {
      if (isOfUser(frame.path("className"))) {
        frames.add(
            "    at %s.%s(%s:%s)"
                .formatted(
                    frame.path("className").asText(),
                    frame.path("methodName").asText(),
                    frame.path("fileName").asText(),
                    frame.path("lineNumber").asText()));
      }
    }
    if (frames.size() > MAX_FRAMES) {
      frames.subList(MAX_FRAMES / 2, frames.size() - MAX_FRAMES / 2).clear();
      frames.add(MAX_FRAMES / 2, "    …");
    }
    return frames;
  }

  private static boolean isOfUser(JsonNode className) {
    return !NON_USER_CLASS.matcher(className.asText()).lookingAt();
  }
}
