package io.hamstring.worker.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.support.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the environment variables that the operator sets in the worker's pod. */
public record PodEnvironment(Map<String, String> variables) {

  private static final Logger LOG = LoggerFactory.getLogger(PodEnvironment.class);

  // Kubernetes keeps at most 4096 bytes of the termination message.
  private static final int MAX_PROBLEM_LENGTH = 2_000;

  public PodEnvironment {
    variables = Map.copyOf(variables);
  }

  Path stateFolder() {
    return path(WorkerPodConstants.STATE_DIR, WorkerPodConstants.STATE_PATH);
  }

  public Path secretsFolder() {
    return path(WorkerPodConstants.SECRETS_DIR, WorkerPodConstants.SECRETS_PATH);
  }

  /** The hash of the pod's template; empty outside a pod of the operator. */
  String template() {
    return variables.getOrDefault(WorkerPodConstants.TEMPLATE, "");
  }

  /** What the operator has last said about the stage's rollout. */
  RolloutState rollout() {
    return RolloutState.read(this::rolloutEntry);
  }

  /**
   * The token that callers must send to get the free texts of a report. Empty if the operator has
   * provided none, or if only local processes can reach the worker.
   */
  Optional<String> reportToken() {
    return Optional.of(rolloutEntry(WorkerPodConstants.REPORT_TOKEN).strip())
        .filter(token -> !token.isEmpty() && !httpAddress().getAddress().isLoopbackAddress());
  }

  /** The stages that feed this stage's lookup tables, upstream stages first; empty if unknown. */
  Optional<List<Feeder>> feeders() {
    try {
      return Feeder.parse(Files.readString(rolloutFile(Feeder.ENTRY)));
    } catch (NoSuchFileException missing) {
      return variables.containsKey(WorkerPodConstants.ROLLOUT_DIR)
          ? Optional.empty()
          : Optional.of(List.of());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * The stage's part in a sorted chain. Empty if the entry is missing or unreadable, as with an
   * operator of an earlier release or while the ConfigMap is being recreated.
   */
  Optional<TimeChain> timeChain() {
    try {
      return TimeChain.parse(Files.readString(rolloutFile(TimeChain.ENTRY)))
          .flatMap(this::withFinalTime);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private Optional<TimeChain> withFinalTime(TimeChain chain) {
    if (!chain.takesPart()) {
      return Optional.of(chain);
    }
    try {
      var text = Files.readString(rolloutFile(TimeChain.FINAL_TIME_ENTRY));
      return Optional.of(chain.withFinalTime(Long.parseLong(text.strip())));
    } catch (NoSuchFileException _) {
      return Optional.of(chain);
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  private Path rolloutFile(String name) {
    return path(WorkerPodConstants.ROLLOUT_DIR, WorkerPodConstants.ROLLOUT_PATH).resolve(name);
  }

  private String rolloutEntry(String name) {
    try {
      return Files.readString(rolloutFile(name));
    } catch (IOException none) {
      return "";
    }
  }

  /** The dead letters that the operator asks the worker to process again. */
  Optional<DeadLetterRange> deadLetters() {
    return DeadLetterRange.parse(variables.getOrDefault(WorkerPodConstants.DEAD_LETTERS, ""));
  }

  private Path path(String variable, String defaultValue) {
    return Path.of(variables.getOrDefault(variable, defaultValue));
  }

  /**
   * The token that the operator must send with a role request; empty while the file does not exist.
   */
  Optional<String> roleToken() {
    var defaultFile = WorkerPodConstants.ROLE_PATH + "/" + WorkerPodConstants.ROLE_TOKEN;
    try {
      var token = Files.readString(path(WorkerPodConstants.ROLE_TOKEN_FILE, defaultFile)).strip();
      return Optional.of(token).filter(text -> !text.isEmpty());
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /**
   * Writes a termination message without content. If the file stayed empty, Kubernetes would report
   * the end of the log, which can quote records.
   */
  public void writeEmptyTerminationMessage() {
    write(Json.bytes(Json.object()));
  }

  /**
   * Writes the message that Kubernetes keeps after the container has ended ({@code
   * lastState.terminated.message}). It names the incarnation, so that the operator can fence it. A
   * failure is only logged.
   */
  public void writeTerminationMessage(Incarnation incarnation) {
    write(terminationMessage(incarnation));
  }

  /** Writes the termination message of a worker that does not start because of its settings. */
  public void writeTerminationMessage(InvalidSettingsException invalid) {
    var code = ProblemCode.attachedTo(invalid).orElse(ProblemCode.INVALID_SETTING);
    write(withProblem(Json.object().put("code", code.name()), invalid.getMessage()));
  }

  private void write(byte[] message) {
    var file = variables.getOrDefault(WorkerPodConstants.TERMINATION_LOG, "");
    if (file.isBlank()) {
      return;
    }
    // In place, because Kubernetes mounts the file itself. The file is truncated last, so that
    // neither a kill nor a full disk leaves it empty.
    try (var out = new RandomAccessFile(file, "rw")) {
      out.write(message);
      out.setLength(message.length);
    } catch (IOException failure) {
      LOG.warn("cannot write the termination message to {}: {}", file, failure.toString());
    }
  }

  /** Adds the problem that ends the worker to the termination message, if there is one. */
  public void addToTerminationMessage(String problem) {
    var file = Path.of(variables.getOrDefault(WorkerPodConstants.TERMINATION_LOG, ""));
    try {
      if (Files.isRegularFile(file)) {
        var message = Json.line(Files.readAllBytes(file)).orElseGet(Json::object);
        write(withProblem(message, problem));
      }
    } catch (IOException failure) {
      LOG.warn("cannot read the termination message in {}: {}", file, failure.toString());
    }
  }

  static byte[] terminationMessage(Incarnation incarnation) {
    return Json.bytes(
        Json.object()
            .put("instanceId", incarnation.instanceId())
            .put("transactionalId", incarnation.transactionalId())
            .put("boot", incarnation.restart()));
  }

  private static byte[] withProblem(ObjectNode message, String problem) {
    message.put("problem", problem.substring(0, Math.min(MAX_PROBLEM_LENGTH, problem.length())));
    return Json.bytes(message);
  }

  /** The address of the HTTP server: the pod's address, or loopback if none is given. */
  InetSocketAddress httpAddress() {
    var port =
        variables.getOrDefault(
            WorkerPodConstants.HTTP_PORT, String.valueOf(WorkerPodConstants.PORT));
    try {
      return new InetSocketAddress(
          variables.getOrDefault(WorkerPodConstants.POD_IP, "127.0.0.1"), Integer.parseInt(port));
    } catch (IllegalArgumentException notOne) {
      throw new InvalidSettingsException(
          "%s: must be a port from 0 to 65535, was '%s'"
              .formatted(WorkerPodConstants.HTTP_PORT, port));
    }
  }

  Incarnation incarnation(WorkerSettings settings, long restartNumber) {
    try {
      return new Incarnation(
          settings.namespace(),
          settings.pipeline(),
          settings.stage().name(),
          variables.getOrDefault(WorkerPodConstants.POD_NAME, ""),
          restartNumber);
    } catch (IllegalArgumentException invalid) {
      throw new InvalidSettingsException(
          WorkerPodConstants.POD_NAME
              + " and the names in the configuration form this worker's client ids: "
              + invalid.getMessage());
    }
  }
}
