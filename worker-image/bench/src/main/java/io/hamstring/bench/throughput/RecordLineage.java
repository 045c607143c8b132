package io.hamstring.bench.throughput;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.records.SourceRecordIds;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Traces each record of a chain back to its source records. */
final class RecordLineage {

  private static final int COLLECTED = ChainStage.COLLECTOR.ordinal() + 1;

  private final List<String> topics;
  private final Map<String, SourceRecordIds> sources = new HashMap<>();
  private final Map<String, Long> written = new HashMap<>();

  /** Reads all topics of a chain, starting with the log lines. */
  RecordLineage(GroupProgress groupProgress, List<String> topics) {
    this.topics = topics;
    groupProgress.records(topics.get(0)).forEach(line -> written.put(id(line), line.timestamp()));
    for (var topic : topics.subList(1, topics.size())) {
      for (var record : groupProgress.records(topic)) {
        sources.put(id(record), sourcesOf(record));
      }
    }
  }

  static String id(ConsumerRecord<byte[], byte[]> record) {
    return SourceRecordIds.recordId(record.topic(), record.partition(), record.offset());
  }

  /** The number of records in a topic of the chain. */
  long count(int topic) {
    var prefix = topics.get(topic) + '-';
    return (topic == 0 ? written : sources)
        .keySet().stream().filter(id -> id.startsWith(prefix)).count();
  }

  /**
   * The number of lines that the collector wrote exactly once, not counting intentionally repeated
   * lines.
   *
   * @throws IllegalStateException if a line was written twice
   */
  long linesCollectedOnce() {
    var prefix = topics.get(COLLECTED) + '-';
    var collected = new HashMap<String, Integer>();
    sources.forEach(
        (id, from) -> {
          if (id.startsWith(prefix)) {
            from.recordIds().forEach(line -> collected.merge(line, 1, Integer::sum));
          }
        });
    if (collected.values().stream().anyMatch(times -> times > 1)) {
      throw new IllegalStateException("a line was collected more than once");
    }
    return collected.size();
  }

  /** When the log lines of an alert were written. */
  LongSummaryStatistics written(String alert) {
    var id = alert;
    while (!id.startsWith(topics.get(COLLECTED) + '-')) {
      id = sources.get(id).recordIds().get(0);
    }
    return sources.get(id).recordIds().stream()
        .mapToLong(line -> written.get(sources.get(line).recordIds().get(0)))
        .summaryStatistics();
  }

  static SourceRecordIds sourcesOf(ConsumerRecord<byte[], byte[]> record) {
    return SourceRecordIds.parse(
        new String(record.headers().lastHeader(SourceRecordIds.HEADER).value(), UTF_8));
  }
}
