package io.hamstring.worker.replay;

import io.hamstring.contract.records.DeadLetterHeaders;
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
    InputRecord deadLetter, List<RecordHeader> headers, long timestamp, String firstTopic)
    implements MovedRecord {

  static ReplayedRecord of(InputRecord deadLetter, List<String> inputs) {
    var headers = deadLetter.headers();
    int own = headers.stream().map(RecordHeader::name).toList().lastIndexOf(DeadLetterHeaders.BODY);
    var time = text(deadLetter, DeadLetterHeaders.TIMESTAMP);
    // A record that has failed in a replay names only the dead-letter topic.
    var topic = text(deadLetter, DeadLetterHeaders.TOPIC);
    return new ReplayedRecord(
        deadLetter,
        List.copyOf(headers.subList(0, own)),
        time.matches("-?[0-9]{1,18}") ? Long.parseLong(time) : deadLetter.timestamp(),
        inputs.contains(topic) ? topic : inputs.get(0));
  }

  /** The text of the last header with this name; empty if there is none. */
  static String text(InputRecord record, String header) {
    var value = record.header(header);
    return value == null ? "" : new String(value, StandardCharsets.UTF_8);
  }

  /** A header before those of this dead letter has come with the record, from another stage. */
  @Override
  public Optional<OriginalRecord> original() {
    var all = deadLetter.headers();
    return all.subList(headers.size(), all.size()).stream()
        .filter(header -> header.name().equals(DeadLetterHeaders.ORIGINAL))
        .findFirst()
        .flatMap(header -> OriginalRecord.parse(text(deadLetter, header.name())));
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
}
