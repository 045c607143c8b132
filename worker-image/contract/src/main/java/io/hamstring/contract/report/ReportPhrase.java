package io.hamstring.contract.report;

import java.util.regex.Pattern;

/**
 * Fixed phrases in the free-text details of worker reports, by which {@link ReportClassifier}
 * recognizes a cause. Released operators, workers and copies of {@code sidecar.py} depend on their
 * wording and position. Do not add phrases; report a new fact as an optional JSON field instead.
 */
public enum ReportPhrase {
  /** Begins the detail when too many consecutive records were given up. */
  FAILURE_LIMIT("onPoison.maxConsecutive"),
  SIDECAR("the sidecar on port "),
  /** The pipeline's settings do not fit the sidecar's code. */
  SIDECAR_SETTING("set config.sidecar."),
  WEBHOOK("the webhook at "),
  WEBHOOK_SETTING("config.webhook."),
  MISSING_MARKER("follow TransactionMarkerMissing in the runbook"),
  /** A partition resumes at the end of a truncated log, which may already contain new records. */
  LOG_END("the log ends there"),
  /** A partition resumes where a truncated log diverges from the records already consumed. */
  LOG_DIVERGENCE("the log was truncated there"),
  /** A partition restarts from the beginning, because its topic ID has changed. */
  TOPIC_RECREATED("belongs to a recreated topic"),
  /**
   * The stage wrote an output but has no output topic. The stage API and {@code sidecar.py} contain
   * their own copies of this phrase, because they cannot use this class.
   */
  NO_OUTPUT_TOPIC("the stage has no output topic"),
  /**
   * A Python sidecar failed to import a module. The phrase is the start of the exception's {@code
   * repr}.
   */
  PYTHON_IMPORT("ImportError("),
  PYTHON_MODULE("ModuleNotFoundError("),
  /** Ends the termination message of a worker that cannot find the stage's class. */
  MISSING_CLASS("is not on the class path");

  private final String text;
  private final Pattern atStartOfWord;

  ReportPhrase(String text) {
    this.text = text;
    this.atStartOfWord = Pattern.compile("\\b" + Pattern.quote(text));
  }

  public String text() {
    return text;
  }

  Pattern atStartOfWord() {
    return atStartOfWord;
  }
}
