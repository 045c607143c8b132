package io.hamstring.operator.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.message.Advice;
import io.hamstring.operator.spec.Mappers;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the termination message of a container. */
public final class TerminationMessage {

  private static final int MAX_PROBLEM_LENGTH = 400;

  /** The kubelet keeps this many bytes of a log, so a log of this size can start within a line. */
  private static final int MAX_LOG_BYTES = 2048;

  /** The JVM's list of its options, which can contain passwords and span several lines. */
  private static final Pattern JVM_OPTIONS =
      Pattern.compile("(?m)^(NOTE: )?Picked up \\w+:.*(\\R+[- \\t].*)*+");

  /** Lines that the JVM prints around the reason why it cannot start. */
  private static final Pattern JVM_FAILURE =
      Pattern.compile(
          "Error: Could not create the Java|Error: A fatal exception|Error occurred during init"
              + "|\\*\\*\\* java\\.lang\\.instrument|FATAL ERROR in native method: processing of"
              + "|Native frames:|[VC] +\\[");

  private TerminationMessage() {}

  /**
   * The restart number in the message; 0 if there is none, because the worker ended before it
   * connected to Kafka. Only the number is used: the rest of an id comes from the pod, so a message
   * cannot name another worker.
   */
  public static long restartIn(String message) {
    var restart = json(message).path("boot");
    return restart.canConvertToLong() ? Math.max(0, restart.asLong()) : 0;
  }

  /**
   * What ended the container; empty if the message does not say it. A worker that has reached its
   * {@code main} method leaves JSON. Otherwise the message is text, such as the end of a log.
   */
  public static Optional<String> problemIn(String message) {
    var json = json(message);
    var text =
        json.isObject()
            ? json.path("problem").asText("")
            : errorIn(Objects.requireNonNullElse(message, ""));
    return Optional.of(text.strip())
        .filter(problem -> !problem.isEmpty())
        .map(problem -> problem.substring(0, Math.min(MAX_PROBLEM_LENGTH, problem.length())));
  }

  /** The last line of a log is usually the error. A JVM that cannot start uses up to two. */
  private static String errorIn(String log) {
    boolean isOfJvm = log.lines().anyMatch(line -> JVM_FAILURE.matcher(line).lookingAt());
    boolean isCut = log.getBytes(StandardCharsets.UTF_8).length >= MAX_LOG_BYTES;
    var lines =
        JVM_OPTIONS
            .matcher(log)
            .replaceAll("")
            .lines()
            .skip(isOfJvm && isCut ? 1 : 0)
            .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
            .filter(line -> !isOfJvm || !line.startsWith("-"))
            .filter(line -> !JVM_FAILURE.matcher(line).lookingAt())
            .toList();
    return String.join("; ", lines.reversed().stream().limit(isOfJvm ? 2 : 1).toList().reversed());
  }

  /** The code with which a worker has rejected its settings; empty if the message has none. */
  public static Optional<ProblemCode> codeIn(String message) {
    return ProblemCode.named(json(message).path("code").asText());
  }

  /** The remedy if the worker cannot load a class or library, or else empty. */
  public static Optional<Advice> classPathRemedy(String message) {
    return codeIn(message)
        .map(
            code ->
                switch (code) {
                  case MISSING_LIBRARY -> Advice.ADD_LIBRARIES;
                  case MISSING_CLASS -> Advice.ADD_CLASS;
                  default -> null;
                });
  }

  private static JsonNode json(String message) {
    try {
      return message == null ? MissingNode.getInstance() : Mappers.JSON.readTree(message);
    } catch (JsonProcessingException text) {
      return MissingNode.getInstance();
    }
  }
}
