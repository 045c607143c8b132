package io.hamstring.contract.report;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Classifies the free-text details in one stage's worker reports, by searching them for the fixed
 * phrases of {@link ReportPhrase}, {@link SinkFailure} and {@link DatabaseFailure}. No other class
 * searches for these phrases.
 *
 * <p>A detail can quote a user's exception or record, which may contain a phrase by chance. A
 * phrase therefore counts only if this stage's {@code processor} is of a kind that reports it.
 * Every {@code detail} parameter accepts null.
 */
public record ReportClassifier(ProcessorKind processor) {

  /**
   * What an unavailable processor is waiting for. ClickHouse and SQL database outages have their
   * own types, {@link SinkFailure} and {@link DatabaseFailure}.
   */
  public enum Outage {
    /** The pipeline's settings do not match the sidecar's code. */
    SIDECAR_SETTING,
    SIDECAR,
    WEBHOOK,
    OTHER
  }

  /** Why a log no longer contains a partition's position. */
  public enum OffsetLoss {
    /** The partition resumed at the end of a truncated log, and may have skipped new records. */
    LOG_END,
    /** The partition resumed where a truncated log diverges from the records already consumed. */
    LOG_DIVERGENCE,
    TOPIC_RECREATED,
    RECORDS_DELETED
  }

  /** Why a worker rejected its settings at startup. */
  public enum StartFailure {
    MISSING_LIBRARY,
    MISSING_CLASS,
    INVALID_SETTING
  }

  /** The ClickHouse failure behind a recovery, if any. */
  public Optional<SinkFailure> sinkFailure(FailureKind cause, String detail) {
    if (processor != ProcessorKind.CLICKHOUSE_SINK || cause != FailureKind.PROCESSOR_UNAVAILABLE) {
      return Optional.empty();
    }
    return firstIn(detail, SinkFailure.values(), failure -> failure.describe(""));
  }

  /** The SQL database failure behind a recovery, if any. */
  public Optional<DatabaseFailure> databaseFailure(FailureKind cause, String detail) {
    boolean canUseJdbcSink = processor == ProcessorKind.SQL || processor == ProcessorKind.JAVA;
    if (!canUseJdbcSink || cause != FailureKind.PROCESSOR_UNAVAILABLE) {
      return Optional.empty();
    }
    return firstIn(detail, DatabaseFailure.values(), failure -> failure.describe(""));
  }

  /** Classifies the detail of a {@link FailureKind#PROCESSOR_UNAVAILABLE} recovery. */
  public Outage outage(String detail) {
    if (processor == ProcessorKind.SIDECAR && contains(detail, ReportPhrase.SIDECAR_SETTING)) {
      return Outage.SIDECAR_SETTING;
    }
    if (processor == ProcessorKind.SIDECAR && contains(detail, ReportPhrase.SIDECAR)) {
      return Outage.SIDECAR;
    }
    return processor == ProcessorKind.ALERTER
            && contains(detail, ReportPhrase.WEBHOOK, ReportPhrase.WEBHOOK_SETTING)
        ? Outage.WEBHOOK
        : Outage.OTHER;
  }

  /**
   * Whether {@code detail} describes a failure that persists until the user changes the stage's
   * code or the pipeline. The detail can come from a blocked partition, a worker problem or a
   * recovery.
   */
  public boolean requiresEdit(String detail) {
    return contains(detail, ReportPhrase.NO_OUTPUT_TOPIC)
        || (processor == ProcessorKind.SIDECAR
            && contains(
                detail,
                ReportPhrase.SIDECAR_SETTING,
                ReportPhrase.PYTHON_IMPORT,
                ReportPhrase.PYTHON_MODULE));
  }

  /**
   * Classifies the detail of a {@link FailureKind#OFFSETS_LOST} recovery, which contains no user
   * text. If the detail covers several partitions, the matching {@link OffsetLoss} constant that is
   * declared first is returned.
   */
  public static OffsetLoss offsetLoss(String detail) {
    if (contains(detail, ReportPhrase.LOG_END)) {
      return OffsetLoss.LOG_END;
    }
    if (contains(detail, ReportPhrase.LOG_DIVERGENCE)) {
      return OffsetLoss.LOG_DIVERGENCE;
    }
    return contains(detail, ReportPhrase.TOPIC_RECREATED)
        ? OffsetLoss.TOPIC_RECREATED
        : OffsetLoss.RECORDS_DELETED;
  }

  /** Whether a recovery is blocked by a transaction whose commit or abort marker may be missing. */
  public static boolean isMissingMarker(FailureKind cause, String detail) {
    boolean quotesProcessor =
        cause == FailureKind.PROCESSOR_UNAVAILABLE || cause == FailureKind.RECORD_REJECTED;
    return !quotesProcessor && contains(detail, ReportPhrase.MISSING_MARKER);
  }

  /** Classifies the problem in a worker's termination message. */
  public static StartFailure startFailure(String problem) {
    if (problem.contains(NoClassDefFoundError.class.getSimpleName())) {
      return StartFailure.MISSING_LIBRARY;
    }
    return problem.endsWith(ReportPhrase.MISSING_CLASS.text())
        ? StartFailure.MISSING_CLASS
        : StartFailure.INVALID_SETTING;
  }

  static boolean isAtFailureLimit(PartitionWait wait) {
    return wait.detail() != null && wait.detail().startsWith(ReportPhrase.FAILURE_LIMIT.text());
  }

  /**
   * Returns the failure whose phrase occurs earliest in {@code detail}. Later phrases are ignored,
   * because they can be part of a quoted record.
   */
  private static <T> Optional<T> firstIn(String detail, T[] failures, Function<T, String> phrase) {
    return Stream.of(failures)
        .filter(failure -> detail != null && detail.contains(phrase.apply(failure)))
        .min(Comparator.comparingInt(failure -> detail.indexOf(phrase.apply(failure))));
  }

  private static boolean contains(String detail, ReportPhrase... phrases) {
    return detail != null
        && Stream.of(phrases).anyMatch(phrase -> phrase.atStartOfWord().matcher(detail).find());
  }
}
