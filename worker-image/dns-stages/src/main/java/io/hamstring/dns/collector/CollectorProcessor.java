package io.hamstring.dns.collector;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.collector.CollectorProcessor.Previous;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.DnsmasqExchanges;
import io.hamstring.dns.format.IpAddress;
import io.hamstring.dns.format.IpAddress.SubnetPrefixLengths;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineReader;
import io.hamstring.dns.format.OutputLimits;
import io.hamstring.dns.rules.LogLineRules;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.Json;
import io.hamstring.support.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The collector stage: validates log lines and groups them by subnet. Invalid lines are dropped.
 * Each output batch starts with the lines of the subnet's previous batch, which are the state. As
 * in HAMSTRING, a subnet without lines in a batch is forgotten.
 *
 * @param batchTimeout how long lines are collected at most
 * @param lookBack maximum number of lines that the state repeats; the oldest are dropped first
 */
public record CollectorProcessor(
    LogLineReader reader,
    LogLineRules rules,
    Optional<Integer> batchSize,
    Optional<Duration> batchTimeout,
    SubnetPrefixLengths subnetPrefixLengths,
    OutputLimits limits,
    int lookBack,
    int lookBackBytes,
    List<String> topics)
    implements StageProcessor<Previous> {

  /** The default size and timeout of a batch are HAMSTRING's. */
  public static CollectorProcessor of(ConfigSection config, List<String> topics) {
    int batchSize = config.integer("batchSize", 2_000, 1, 1_000_000);
    var rules = LogLineRules.of(config, "requiredLogInformation");
    return new CollectorProcessor(
        LogLineReader.of(config, rules::isTimestamp),
        rules,
        Optional.of(batchSize),
        Optional.of(config.duration("batchTimeout", Duration.ofSeconds(30))),
        SubnetPrefixLengths.of(config),
        OutputLimits.of(config),
        config.integer("lookBackLines", batchSize, 0, 1_000_000),
        config.bytes("lookBackBytes", 8 << 20),
        topics);
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  @Override
  public Previous initialState() {
    return new Previous(Map.of(), new DnsmasqExchanges());
  }

  @Override
  public Result<Previous> process(Batch batch, Previous previous) {
    var exchanges = previous.exchanges().copy();
    var result = new Result.Builder();
    var records = new HashMap<Long, InputRecord>();
    var lines = new ArrayList<CollectedLine>(batch.size());
    for (var record : batch.records()) {
      var line = validate(record, exchanges, result);
      if (line != null) {
        records.put(record.offset(), record);
        lines.add(line);
      }
    }
    bySubnet(lines)
        .forEach(
            (subnet, newLines) -> {
              var repeated = previous.lines().getOrDefault(subnet, List.of());
              for (var subnetBatch : split(repeated, newLines)) {
                write(subnet, subnetBatch, records, result);
              }
            });
    lines.removeIf(line -> isOfEarlierBatch(records.get(line.offset()), batch));
    return result.build(new Previous(bySubnet(newest(lines, lookBackBytes, lookBack)), exchanges));
  }

  private static Map<String, List<CollectedLine>> bySubnet(List<CollectedLine> lines) {
    var bySubnet = new LinkedHashMap<String, List<CollectedLine>>();
    for (var line : lines) {
      bySubnet.computeIfAbsent(line.subnet(), subnet -> new ArrayList<>()).add(line);
    }
    return bySubnet;
  }

  /**
   * After a restart, a batch of replayed records can be much longer than the previous batch was.
   * Records also wait before they are read, so this allows twice the duration of a batch.
   */
  private boolean isOfEarlierBatch(InputRecord record, Batch batch) {
    long newest = batch.records().get(batch.size() - 1).timestamp();
    return newest - record.timestamp() > 2 * batchTimeout.orElseThrow().toMillis();
  }

  /**
   * Returns the record's log line. If the record is dropped, returns null and adds the reason to
   * the result. It never throws, whatever the record contains.
   */
  private CollectedLine validate(
      InputRecord record, DnsmasqExchanges exchanges, Result.Builder result) {
    var parsed = exchanges.complete(reader.read(record), record.offset());
    if (parsed.invalidBecause() != null) {
      return drop(record, RecordOutcome.INVALID, parsed.invalidBecause(), result);
    }
    if (parsed.fields() == null) {
      return drop(record, RecordOutcome.FILTERED, parsed.ignoredBecause(), result);
    }
    var line = parsed.fields();
    var broken = rules.firstBrokenRule(line);
    if (broken.isPresent()) {
      return drop(record, RecordOutcome.INVALID, broken.get(), result);
    }
    var address = line.get(LogLine.SRC_IP).textValue();
    var client = IpAddress.parse(address).orElseThrow();
    if (address.contains(":")) {
      // Later stages compare clients as texts, and IPv6 has many spellings.
      line.put(LogLine.SRC_IP, client.toString());
    }
    long micros = rules.timestampMicros(line).orElseThrow();
    line.put("logline_id", DeterministicId.of(record.id(), "logline"));
    LogLine.messageId(record).ifPresent(id -> line.put("server_message_id", id));
    var text = Json.quoted(line);
    return text.length >= maxLineBytes()
        ? drop(record, RecordOutcome.INVALID, "value: maxRecordBytes", result)
        : new CollectedLine(subnetPrefixLengths.of(client), record.offset(), micros, text);
  }

  private static CollectedLine drop(
      InputRecord record, RecordOutcome outcome, String rule, Result.Builder result) {
    result.withoutOutput(record, outcome, rule);
    return null;
  }

  private void write(
      String subnet,
      SubnetBatch subnetBatch,
      Map<Long, InputRecord> records,
      Result.Builder result) {
    var sources =
        subnetBatch.newLines.stream()
            .map(CollectedLine::offset)
            .sorted()
            .map(records::get)
            .toList();
    var lookBack =
        subnetBatch.previousLines.stream().mapToLong(CollectedLine::offset).sorted().toArray();
    var lines =
        Stream.concat(subnetBatch.previousLines.stream(), subnetBatch.newLines.stream()).toList();
    var micros = lines.stream().mapToLong(CollectedLine::micros).summaryStatistics();
    var first = sources.get(0).id();
    var value =
        LogLineBatch.encode(
            DeterministicId.batchRow(first, "batch"),
            DeterministicId.of(first, "batch"),
            Timestamps.text(micros.getMin()),
            Timestamps.text(micros.getMax()),
            lines.stream().map(CollectedLine::text).toList());
    var key = subnet.getBytes(UTF_8);
    for (var topic : topics) {
      result.output(topic, key, value, List.of(), sources, lookBack);
    }
  }

  /**
   * Splits the lines of a subnet into batches within the limits. Usually one batch is enough.
   * Otherwise new lines fill at most half of each batch, so that it can repeat the lines before
   * them.
   *
   * @param previousLines the lines that the first batch repeats
   * @param newLines at least one line, none larger than the limit
   */
  private List<SubnetBatch> split(List<CollectedLine> previousLines, List<CollectedLine> newLines) {
    long maxLineBytes = maxLineBytes();
    var previous = previousLines.stream().sorted(CollectedLine.BY_TIME).toList();
    var lines = newLines.stream().sorted(CollectedLine.BY_TIME).toList();
    if (size(previous) + size(lines) <= maxLineBytes
        && previous.size() + lines.size() <= limits.maxEvents()) {
      return List.of(new SubnetBatch(previous, lines));
    }
    var batches = new ArrayList<SubnetBatch>();
    int events = Math.max(1, limits.maxEvents() / 2);
    for (int start = 0; start < lines.size(); ) {
      int end = start + 1;
      long size = lines.get(start).size();
      while (end < lines.size()
          && end - start < events
          && size + lines.get(end).size() <= maxLineBytes / 2) {
        size += lines.get(end).size();
        end++;
      }
      var part = lines.subList(start, end);
      batches.add(
          new SubnetBatch(
              newest(previous, maxLineBytes - size, limits.maxEvents() - part.size()), part));
      previous = part;
      start = end;
    }
    return batches;
  }

  private long maxLineBytes() {
    return limits.maxBytes() - LogLineBatch.ENVELOPE_BYTES;
  }

  private static long size(List<CollectedLine> lines) {
    return lines.stream().mapToLong(CollectedLine::size).sum();
  }

  private static List<CollectedLine> newest(List<CollectedLine> lines, long bytes, int events) {
    int first = lines.size();
    long size = 0;
    while (first > 0 && lines.size() - first < events) {
      size += lines.get(first - 1).size();
      if (size > bytes) {
        break;
      }
      first--;
    }
    return lines.subList(first, lines.size());
  }

  /**
   * What the earlier batches leave for the next one.
   *
   * @param lines those of the previous batch, by subnet
   * @param exchanges must not be modified
   */
  record Previous(Map<String, List<CollectedLine>> lines, DnsmasqExchanges exchanges) {}

  /**
   * A valid log line, ready to be written.
   *
   * @param offset the offset of its record in the input partition
   * @param micros the line's time, in microseconds since 1970
   * @param text the line as a quoted JSON string; must not be modified
   */
  @SuppressWarnings("ArrayRecordComponent")
  record CollectedLine(String subnet, long offset, long micros, byte[] text) {

    static final Comparator<CollectedLine> BY_TIME =
        Comparator.comparingLong(CollectedLine::micros).thenComparingLong(CollectedLine::offset);

    /** The bytes that the line needs in a batch, with the comma. */
    int size() {
      return text.length + 1;
    }
  }

  /**
   * One output batch of a subnet: the lines repeated from the previous batch, followed by the new
   * lines.
   *
   * @param previousLines sorted by time; may be empty
   * @param newLines sorted by time; at least one
   */
  private record SubnetBatch(List<CollectedLine> previousLines, List<CollectedLine> newLines) {}
}
