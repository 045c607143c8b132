package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads published times and high watermarks. Other workers can act before each request. */
record SimulatedTimeReader(SimulatedClientFactory client) implements TimeReader {

  @Override
  public Map<Partition, String> offsetMetadata(String group, List<String> topics) {
    request();
    var offsets = Map.copyOf(client.kafka.transactions.committed());
    request();
    var metadata = new TreeMap<Partition, String>();
    for (var partition : client.kafka.topics.partitions(topics)) {
      metadata.put(
          partition, offsets.containsKey(partition) ? offsets.get(partition).metadata() : "");
    }
    return metadata;
  }

  @Override
  public Map<Partition, Long> highWatermarks(Set<Partition> partitions) {
    request();
    var ends = new TreeMap<Partition, Long>();
    partitions.forEach(one -> ends.put(one, client.kafka.topics.log(one).range().highWatermark()));
    return ends;
  }

  private void request() {
    client.timeRequests++;
    client.call();
    if (client.failsTimeRequests) {
      throw new KafkaCallException(FailureKind.NOT_AUTHORIZED, "the read is denied", null);
    }
  }
}
