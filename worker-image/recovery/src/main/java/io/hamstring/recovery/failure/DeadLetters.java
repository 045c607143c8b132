package io.hamstring.recovery.failure;

import io.hamstring.contract.RemoteFailure;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.partition.RecordFailure;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates dead letters. Each one contains the whole record, and a stack trace if that fits. */
final class DeadLetters {

  private static final int MAX_MESSAGE_LENGTH = 1_000;
  private static final int MAX_CAUSES = 4;
  private static final int MAX_FRAMES = 15;

  /** More than the size of the headers that a dead letter adds, without the stack trace. */
  private static final int MAX_HEADER_BYTES = 16 << 10;

  private final String stage;
  private final String pipeline;
  private final String group;
  private final String topic;
  private final boolean namesOriginal;
  private final OutputLimit limit;

  /** The IDs of the records whose next dead letter omits the stack trace. */
  private final Set<String> withoutStackTrace = new HashSet<>();

  DeadLetters(WorkerSettings settings) {
    this.stage = settings.stage().name();
    this.pipeline = DeadLetterHeaders.pipelineOf(settings.namespace(), settings.pipeline());
    this.group = settings.stage().group();
    this.topic = settings.stage().onPoison().deadLetterTopic();
    this.namesOriginal = settings.stage().type() == StageType.SQL;
    this.limit = OutputLimit.of(settings.kafka());
  }

  /** Makes the next dead letter of this record smaller. Returns false if that is impossible. */
  boolean shrink(RecordFailure failure) {
    return stackTraceOf(failure).isPresent() && withoutStackTrace.add(failure.record().id());
  }

  /**
   * Creates the dead letter of a poison record: its key and value, with headers that say where it
   * came from and why it failed. If the result is too large, the stack trace is omitted.
   */
  OutputRecord of(RecordFailure failure) {
    var letter = create(failure, !withoutStackTrace.contains(failure.record().id()));
    return limit.isExceededBy(letter.size()) ? create(failure, false) : letter;
  }

  /** Whether the producer accepts any dead letter of this record. */
  boolean hasRoomFor(InputRecord record) {
    var copy = new OutputRecord(topic, record.key(), record.value(), record.headers(), record, 0);
    return !limit.isExceededBy((long) copy.size() + MAX_HEADER_BYTES);
  }

  /** Why the producer would refuse the dead letter, with the remedy; empty if it fits. */
  Optional<String> refusalOf(RecordFailure failure) {
    if (hasRoomFor(failure.record())) {
      return Optional.empty();
    }
    long bytes = create(failure, false).size();
    return limit.isExceededBy(bytes)
        ? Optional.of(
            "Its dead letter %s; raise that and the max.message.bytes of the topic %s"
                .formatted(limit.describeExcess(bytes), topic))
        : Optional.empty();
  }

  private OutputRecord create(RecordFailure failure, boolean includeStackTrace) {
    var record = failure.record();
    var reason = failure.reason();

    var headers = new ArrayList<>(record.headers());
    // With this header, a republished record would look like a sort's output that goes back in
    // time.
    headers.removeIf(header -> header.name().equals(TimeHeader.NAME));
    addHeader(headers, DeadLetterHeaders.BODY, DeadLetterHeaders.WHOLE);
    addHeader(headers, DeadLetterHeaders.STAGE, stage);

    addHeader(headers, DeadLetterHeaders.TOPIC, record.partition().topic());
    addHeader(headers, DeadLetterHeaders.PARTITION, record.partition().number());
    addHeader(headers, DeadLetterHeaders.OFFSET, record.offset());
    addHeader(headers, DeadLetterHeaders.TIMESTAMP, record.timestamp());
    addHeader(headers, DeadLetterHeaders.PREFIX + "attempts", failure.attempts());
    addHeader(headers, DeadLetterHeaders.PREFIX + "exception", shortened(typeOf(failure)));
    addHeader(headers, DeadLetterHeaders.PREFIX + "message", shortened(reason));
    addHeader(headers, DeadLetterHeaders.PIPELINE, pipeline);
    addHeader(headers, DeadLetterHeaders.GROUP, group);
    record
        .firstTopic()
        .filter(first -> !first.equals(record.partition().topic()))
        .ifPresent(first -> addHeader(headers, DeadLetterHeaders.FIRST_TOPIC, first));
    if (namesOriginal) {
      var own =
          new OriginalRecord(group, record.topicId(), record.partition().number(), record.offset());
      addHeader(headers, DeadLetterHeaders.ORIGINAL, record.original().orElse(own).encoded());
    }
    if (includeStackTrace) {
      stackTraceOf(failure)
          .ifPresent(trace -> addHeader(headers, DeadLetterHeaders.STACK_TRACE, trace));
    }
    // Use the current time, so that retention does not delete the dead letter before anyone can
    // read it. A header contains the original timestamp.
    return new OutputRecord(topic, record.key(), record.value(), headers, record, 0)
        .withTimestamp(OutputRecord.TIME_OF_WRITING);
  }

  /** The exception type. For a rejection, the part of the reason before the first colon. */
  static String typeOf(RecordFailure failure) {
    int colon = failure.reason().indexOf(':');
    return Optional.ofNullable(failure.thrown())
        .flatMap(FailureCause::exceptionType)
        .orElse(colon > 0 ? failure.reason().substring(0, colon) : "rejected");
  }

  private static Optional<String> stackTraceOf(RecordFailure failure) {
    return failure.thrown() instanceof RemoteFailure remote
        ? remote.remoteStackTrace()
        : Optional.ofNullable(failure.thrown()).map(DeadLetters::stackTrace);
  }

  private static void addHeader(List<RecordHeader> headers, String name, Object value) {
    headers.add(new RecordHeader(name, value.toString().getBytes(StandardCharsets.UTF_8)));
  }

  /** Formats the top frames of each cause, so that the root cause is not cut off. */
  private static String stackTrace(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .map(cause -> shortened(cause.toString()) + frames(cause))
        .collect(Collectors.joining("\nCaused by: "));
  }

  private static String frames(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .limit(MAX_FRAMES)
        .map(frame -> "\n\tat " + frame)
        .collect(Collectors.joining());
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH));
  }
}
