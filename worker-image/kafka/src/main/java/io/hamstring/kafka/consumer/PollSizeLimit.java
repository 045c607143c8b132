package io.hamstring.kafka.consumer;

import io.hamstring.recovery.client.HeapSize;
import java.nio.ByteBuffer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Ends a poll when its records have a certain size. {@code max.poll.records} limits only their
 * number, and a compressed batch can contain a thousand times its size. If a deserializer fails
 * after the first record, the client returns the records before it and tries the failed one again
 * with the next poll.
 *
 * <p>Use one instance for keys and values, because the client calls no deserializer for null.
 */
final class PollSizeLimit implements Deserializer<byte[]>, ClusterResourceListener {

  private final long limit;
  private final Runnable onMetadataUpdate;
  private long bytes;

  /** Identifies the record that was counted last. */
  private Headers latest;

  private boolean isReached;

  PollSizeLimit(long limit, Runnable onMetadataUpdate) {
    this.limit = limit;
    this.onMetadataUpdate = onMetadataUpdate;
  }

  /** The client reports updates of its metadata only to plug-ins such as this deserializer. */
  @Override
  public void onUpdate(ClusterResource cluster) {
    onMetadataUpdate.run();
  }

  void startPoll() {
    bytes = 0;
    isReached = false;
  }

  /** Whether the last poll ended because of this limit. */
  boolean isReached() {
    return isReached;
  }

  @Override
  public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
    if (headers != latest) {
      startRecord(headers);
    }
    bytes += data.remaining();
    return Deserializer.super.deserialize(topic, headers, data);
  }

  private void startRecord(Headers headers) {
    if (bytes >= limit) {
      isReached = true;
      throw new SerializationException(toString());
    }
    latest = headers;
    for (var header : headers.toArray()) {
      var value = header.value();
      bytes +=
          HeapSize.HEADER_OVERHEAD + header.key().length() + (value == null ? 0 : value.length);
    }
  }

  @Override
  public byte[] deserialize(String topic, byte[] data) {
    return data;
  }

  /** The client writes this into its log. */
  @Override
  public String toString() {
    return "not an error: a poll returns about " + limit + " bytes, the next one continues";
  }
}
