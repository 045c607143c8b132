package io.hamstring.kafka.consumer;

import io.hamstring.recovery.client.HeapSize;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * A fetched record. It keeps the client's arrays but not the client's record object, because tens
 * of thousands of records are held until they are committed and each object costs garbage
 * collection time.
 */
public record KafkaInputRecord(
    Partition partition,
    long offset,
    int leaderEpoch,
    long timestamp,
    byte[] key,
    byte[] value,
    Header[] kafkaHeaders,
    AtomicReference<String> sharedTopicId)
    implements InputRecord, HeapSize.CountsHeaders {

  public KafkaInputRecord(
      Partition partition,
      AtomicReference<String> topicId,
      ConsumerRecord<byte[], byte[]> fetched) {
    this(
        partition,
        fetched.offset(),
        fetched.leaderEpoch().orElse(-1),
        fetched.timestamp(),
        fetched.key(),
        fetched.value(),
        fetched.headers().toArray(),
        topicId);
  }

  @Override
  public String topicId() {
    return sharedTopicId.get();
  }

  @Override
  public List<RecordHeader> headers() {
    if (kafkaHeaders.length == 0) {
      return List.of();
    }
    var all = new ArrayList<RecordHeader>(kafkaHeaders.length);
    for (var header : kafkaHeaders) {
      all.add(new RecordHeader(header.key(), header.value()));
    }
    return all;
  }

  @Override
  public int headerCount() {
    return kafkaHeaders.length;
  }

  @Override
  public byte[] header(String name) {
    for (int i = kafkaHeaders.length - 1; i >= 0; i--) {
      if (kafkaHeaders[i].key().equals(name)) {
        return kafkaHeaders[i].value();
      }
    }
    return null;
  }

  @Override
  public int size() {
    int size = length(key) + length(value);
    for (var header : kafkaHeaders) {
      size += header.key().length() + length(header.value());
    }
    return size;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
