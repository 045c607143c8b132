package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.OptionalLong;

/** Writes the topic {@code in} and publishes its time, as a {@code sort} stage does. */
record SortedTopic(SimulatedKafka kafka) {

  private static final String INPUT_OF_SORT = "unsorted";

  static SortedTopic create(SimulatedKafka kafka, int partitions) {
    kafka.create(Scenario.IN, partitions, Integer.MAX_VALUE);
    kafka.create(ChangelogTopics.name("group", Scenario.IN), partitions, Integer.MAX_VALUE);
    kafka.create(INPUT_OF_SORT, 1, Integer.MAX_VALUE);
    return new SortedTopic(kafka);
  }

  /** The part of the topic's reader, which writes towards another sort if it has timed outputs. */
  static TimeChain chain(boolean isSorted, String... timedOutputs) {
    var sort =
        new TimeChain.Upstream("sorted", "sorted", List.of(INPUT_OF_SORT), Scenario.IN, isSorted);
    return new TimeChain(
        List.of(), List.of(sort), List.of(timedOutputs), 0, false, OptionalLong.empty());
  }

  void write(int partition, long time, String key, String value) {
    var header = new TimeHeader(Scenario.IN).value(time, TimeHeader.origin("source", 0, 0));
    write(partition, time, key, value, List.of(new RecordHeader(TimeHeader.NAME, header)));
  }

  void write(int partition, long time, String key, String value, List<RecordHeader> headers) {
    kafka.write(
        Scenario.partition(partition), time, key.getBytes(UTF_8), value.getBytes(UTF_8), headers);
  }

  /** Publishes that all records before this time have been written. */
  void publish(long time) {
    kafka.setOffset(
        new Partition(INPUT_OF_SORT, 0),
        new CommittedOffset(Position.at(0), new TimeMark(time).appendTo("")));
  }
}
