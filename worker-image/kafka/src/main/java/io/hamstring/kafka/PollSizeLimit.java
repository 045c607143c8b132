package io.hamstring.kafka;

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
 */
final class PollSizeLimit implements Deserializer<byte[]>, ClusterResourceListener {

  private final long limit;
  private final Runnable onMetadataUpdate;
  private long bytes;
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
    if (bytes >= limit) {
      isReached = true;
      throw new SerializationException(toString());
    }
    bytes += data.remaining();
    return Deserializer.super.deserialize(topic, headers, data);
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
