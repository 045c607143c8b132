package io.hamstring.contract.settings;

import io.hamstring.contract.names.WorkerPodConstants;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;

/**
 * The settings of a stage with a sidecar. The worker reads them, and the operator checks them.
 *
 * @param maxRequestBytes a batch that needs a larger request is split
 * @param maxAnswerBytes a larger response is invalid
 * @param state whether the worker stores a value for each key
 */
public record SidecarSettings(
    int port,
    Duration timeout,
    int maxRequestBytes,
    int maxAnswerBytes,
    Values values,
    boolean state) {

  /** The key in the stage's {@code config}. */
  public static final String KEY = "sidecar";

  private static final String USE_ENVIRONMENT =
      "to pass a setting to your code, use processor.container.env";

  /** How record values are written in a request. */
  public enum Values {
    /** As JSON if they are valid JSON, otherwise as base64. */
    JSON,
    BASE64
  }

  /**
   * Parses a stage's entire {@code config}, which must contain only the sidecar section.
   *
   * @throws InvalidSettingsException with all problems
   */
  public static SidecarSettings of(Map<String, Object> stageConfig) {
    var problems = new LinkedHashSet<SettingProblem>();
    var config = ConfigSection.at("config", stageConfig, problems);
    var sidecar = config.section(KEY);
    var settings =
        new SidecarSettings(
            sidecar.integer("port", WorkerPodConstants.SIDECAR_PORT, 1, 65_535),
            sidecar.duration(
                "timeout", Duration.ofSeconds(30), Duration.ofMillis(1), Duration.ofHours(1)),
            sidecar.bytes("maxRequestBytes", 8 << 20),
            sidecar.bytes("maxAnswerBytes", 16 << 20),
            sidecar.choice("values", Values.class, Values.JSON),
            sidecar.flag("state", false));
    for (var key : sidecar.unknownKeys()) {
      sidecar.problem(key, sidecar.unknownKeyProblem() + "; " + USE_ENVIRONMENT);
    }
    for (var key : config.unknownKeys()) {
      config.problem(
          key,
          sidecar.knows(key)
              ? "is unknown here; move it to config.sidecar." + key
              : "is not sent to a sidecar; " + USE_ENVIRONMENT);
    }
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return settings;
  }
}
