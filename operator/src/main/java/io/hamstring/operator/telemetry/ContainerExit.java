package io.hamstring.operator.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The exit status of a container.
 *
 * @param reason the kubelet's reason, such as {@code OOMKilled}; null if it reports none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ContainerExit(int code, String reason) {

  /** The exit code of a process that received SIGKILL. */
  public static final int SIGKILL = 137;

  /** For example {@code exit code 137 (Error)}. */
  public String describe() {
    return "exit code " + code + (reason == null ? "" : " (" + reason + ")");
  }
}
