package io.hamstring.worker.replay;

import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.formats.MovedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A dead letter with the key, value, headers and timestamp of the record that failed. Its partition
 * and offset are those in the dead-letter topic, because the worker commits them.
 */
record ReplayedRecord(
    InputRecord deadLetter,
    List<RecordHeader> headers,
    long timestamp,
    Optional<String> firstTopic,
    String schemaTopic)
    implements MovedRecord {

  static ReplayedRecord of(InputRecord deadLetter, WorkerSettings.Stage stage) {
    var headers = deadLetter.headers();
    var time = text(deadLetter, DeadLetterHeaders.TIMESTAMP);
    var firstTopic = firstTopicOf(headers, stage);
    return new ReplayedRecord(
        deadLetter,
        List.copyOf(headers.subList(0, firstAdded(headers))),
        time.matches("-?[0-9]{1,18}") ? Long.parseLong(time) : deadLetter.timestamp(),
        firstTopic,
        firstTopic.orElse(stage.inputs().getFirst()));
  }

  /**
   * The input topic from which the record originally came, or empty if it is unknown.
   *
   * <p>The first-topic header is preferred, because the topic header contains the dead-letter topic
   * if the record failed again during a replay. Workers before 0.4.0 did not write the first-topic
   * header. For their dead letters from a replay, the topic is known only if the stage has a single
   * input.
   */
  static Optional<String> firstTopicOf(List<RecordHeader> headers, WorkerSettings.Stage stage) {
    var inputs = stage.inputs();
    return added(headers, DeadLetterHeaders.FIRST_TOPIC)
        .or(
            () ->
                added(headers, DeadLetterHeaders.TOPIC)
                    .filter(topic -> !topic.equals(stage.onPoison().deadLetterTopic())))
        .or(() -> inputs.size() == 1 ? Optional.of(inputs.getFirst()) : Optional.empty());
  }

  /**
   * Reads a header that the worker added when it wrote this dead letter. Earlier headers with the
   * same name are ignored, because they came with the record from another stage.
   */
  private static Optional<String> added(List<RecordHeader> headers, String name) {
    return headers.subList(firstAdded(headers), headers.size()).stream()
        .filter(header -> header.name().equals(name) && header.value() != null)
        .findFirst()
        .map(header -> new String(header.value(), StandardCharsets.UTF_8));
  }

  private static int firstAdded(List<RecordHeader> headers) {
    var names = headers.stream().map(RecordHeader::name).toList();
    return Math.max(0, names.lastIndexOf(DeadLetterHeaders.BODY));
  }

  /** The text of the last header with this name; empty if there is none. */
  static String text(InputRecord record, String header) {
    var value = record.header(header);
    return value == null ? "" : new String(value, StandardCharsets.UTF_8);
  }

  @Override
  public Optional<OriginalRecord> original() {
    return added(deadLetter.headers(), DeadLetterHeaders.ORIGINAL).flatMap(OriginalRecord::parse);
  }

  @Override
  public Partition partition() {
    return deadLetter.partition();
  }

  @Override
  public String topicId() {
    return deadLetter.topicId();
  }

  @Override
  public long offset() {
    return deadLetter.offset();
  }

  @Override
  public int leaderEpoch() {
    return deadLetter.leaderEpoch();
  }

  @Override
  public byte[] key() {
    return deadLetter.key();
  }

  @Override
  public byte[] value() {
    return deadLetter.value();
  }

  @Override
  public InputRecord stored() {
    return deadLetter.stored();
  }
}
