package io.hamstring.cli.runtime;

import com.google.common.base.Throwables;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.resources.ApiErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Turns whatever ends a run into a message for the terminal and the report. */
final class RunFailures {

  private RunFailures() {}

  /** Explains a failure, and writes its stack trace to the log in the run's {@code folder}. */
  static RunFailedException explain(Throwable failure, Path folder) {
    if (failure instanceof RunFailedException explained) {
      return explained;
    }
    // Not a constant, because the first logger opens the log, whose directory must exist by then.
    LoggerFactory.getLogger(RunFailures.class).error("the run failed", failure);
    return new RunFailedException(RunFolder.explain(messageOf(failure, folder), folder));
  }

  private static String messageOf(Throwable failure, Path folder) {
    var log = "; see " + folder.resolve(RunFolder.LOG);
    return switch (failure) {
      case KubernetesClientException api when ApiErrors.isTimeout(api) ->
          "the local API server is not responding, probably because this machine is overloaded;"
              + " stop other processes and try again";
      case KubernetesClientException api -> firstLine(ApiErrors.messageOf(api)) + log;
      case IOException _, UncheckedIOException _, IllegalStateException _
          when failure.getMessage() != null ->
          failure.getMessage();
      default -> "the run failed: " + firstLine(Throwables.getRootCause(failure).toString()) + log;
    };
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }
}
