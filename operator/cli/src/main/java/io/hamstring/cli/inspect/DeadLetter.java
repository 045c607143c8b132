package io.hamstring.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.broker.RecordJson;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.stage.RecordHeader;
import io.hamstring.worker.replay.DeadLetterReplay;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * A record of a dead-letter topic. Other programs may write there too, so any header can be
 * missing.
 */
record DeadLetter(ConsumerRecord<byte[], byte[]> record) {

  /** The text of the last header with this name; empty if there is none. */
  String header(String name) {
    var header = record.headers().lastHeader(name);
    return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
  }

  String exception() {
    return header(DeadLetterHeaders.PREFIX + "exception");
  }

  String message() {
    return header(DeadLetterHeaders.PREFIX + "message");
  }

  Instant writtenAt() {
    return Instant.ofEpochMilli(record.timestamp());
  }

  boolean hasBody() {
    return header(DeadLetterHeaders.BODY).equals(DeadLetterHeaders.WHOLE);
  }

  /** The topic, partition and offset of the failed record. */
  String origin() {
    return "%s-%s@%s"
        .formatted(
            header(DeadLetterHeaders.TOPIC),
            header(DeadLetterHeaders.PARTITION),
            header(DeadLetterHeaders.OFFSET));
  }

  /**
   * The original input record that failed, as JSON. Call this method only if {@link #hasBody} is
   * true.
   */
  String original(WorkerSettings settings) {
    var headers = List.of(record.headers().toArray());
    int added = headers.stream().map(Header::key).toList().lastIndexOf(DeadLetterHeaders.BODY);
    var firstTopic =
        DeadLetterReplay.firstTopic(
            settings,
            headers.stream()
                .map(header -> new RecordHeader(header.key(), header.value()))
                .toList());
    return RecordJson.content(
            record.key(),
            record.value(),
            headers.subList(0, added),
            number(DeadLetterHeaders.TIMESTAMP, record.timestamp()))
        .put("topic", header(DeadLetterHeaders.TOPIC))
        .put("partition", number(DeadLetterHeaders.PARTITION, -1))
        .put("offset", number(DeadLetterHeaders.OFFSET, -1))
        .put("firstTopic", firstTopic.orElse(null))
        .toString();
  }

  private long number(String name, long otherwise) {
    try {
      return Long.parseLong(header(name));
    } catch (NumberFormatException missing) {
      return otherwise;
    }
  }
}
