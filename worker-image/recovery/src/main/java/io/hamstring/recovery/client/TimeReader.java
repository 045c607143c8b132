package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The reads that carry event time between stages. They use the connections of a consumer, and end
 * with it. Thread-safe. Each call has a time limit and throws {@link KafkaCallException} if it
 * fails.
 */
public interface TimeReader {

  /**
   * Reads the offset metadata of a group for all partitions of these topics. The partitions are
   * listed after the offsets were read, so that none is missing that existed then.
   *
   * @return an empty text for a partition without an offset
   */
  Map<Partition, String> offsetMetadata(String group, List<String> topics);

  /**
   * Reads high watermarks that are at least as recent as the start of this call.
   *
   * @return no entry for a partition whose leader does not respond, or may be a former leader
   */
  Map<Partition, Long> highWatermarks(Set<Partition> partitions);
}
