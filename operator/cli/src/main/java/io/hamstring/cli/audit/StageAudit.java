package io.hamstring.cli.audit;

import com.google.common.base.Ascii;
import io.hamstring.cli.audit.AuditReport.DeadLetters;
import io.hamstring.cli.audit.AuditReport.SortResult;
import io.hamstring.cli.audit.AuditReport.StageResult;
import io.hamstring.cli.watch.RunStart;
import io.hamstring.contract.StageType;
import io.hamstring.contract.records.AuditRecord;
import io.hamstring.contract.records.AuditRecord.Outcome;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.records.TimeHeader;
import io.hamstring.contract.records.TimerOutputId;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Collects the records of one stage and calculates its result. */
final class StageAudit {

  private static final int MAX_EXAMPLES = 5;

  /** Messages and rules can quote their records, so that each is different. */
  private static final int MAX_COUNTED_MESSAGES = 10_000;

  private static final int MAX_MESSAGE_LENGTH = 300;

  /** Outputs with a lower ordinal take one bit for each input record of their partition. */
  private static final int DENSE_ORDINALS = 64;

  final Stage stage;
  final List<String> outputs;
  final TimerAudit timers = new TimerAudit();
  private final RunStart start;
  private final Map<TopicPartition, PartitionAudit> partitions = new LinkedHashMap<>();
  private final Map<String, Long> rejected = new TreeMap<>();
  private final Map<String, Long> dropped = new TreeMap<>();
  private final Map<String, Long> delivered = new TreeMap<>();
  private final Map<String, Long> deadLetterMessages = new TreeMap<>();
  private final List<String> examples = new ArrayList<>();
  private long out;
  private long lookBack;
  private long doubled;
  private long untraced;
  private long rejectedAsLate;

  StageAudit(Stage stage, RunStart start) {
    this.start = start;
    this.stage = stage;
    outputs = stage.outputTopics(reader -> true);
  }

  boolean reads(String topic) {
    return stage.inputs().contains(topic);
  }

  boolean writes(String topic) {
    return outputs.contains(topic);
  }

  boolean isNew(SourceRecordIds sources) {
    return partition(sources.topic(), sources.partition()).isNew(sources);
  }

  void addInput(ConsumerRecord<?, ?> record) {
    partition(record.topic(), record.partition()).addInput(record.offset());
    if (isSort() && isMarkedLate(record)) {
      partition(record.topic(), record.partition()).addMarkedInput(record.offset());
    }
  }

  boolean isSort() {
    return stage.type() == StageType.SORT;
  }

  static boolean isMarkedLate(ConsumerRecord<?, ?> record) {
    return record.headers().lastHeader(TimeHeader.LATE_NAME) != null;
  }

  /** Adds the source of an output that has the header of a late record. */
  void addMarkedOutput(SourceRecordIds sources) {
    partition(sources.topic(), sources.partition()).addMarkedOutput(sources);
  }

  /** Adds the input records that are in a sort's committed buffer. */
  void addHeld(TopicPartition input, long... offsets) {
    partition(input.topic(), input.partition()).addHeld(offsets);
  }

  void addOutput(String topic, SourceRecordIds sources) {
    out++;
    var duplicates = partition(sources.topic(), sources.partition()).addOutput(topic, sources);
    doubled += duplicates.size();
    addExample("doubled", sources, duplicates);
  }

  void addTimerOutput(TimerOutputId id) {
    out++;
    if (!timers.addOutput(id)) {
      doubled++;
      addExample("doubled: " + id.encoded());
    }
  }

  void addLookBack(SourceRecordIds repeated) {
    lookBack += repeated.offsets().size();
  }

  void addUntracedOutput(ConsumerRecord<?, ?> record) {
    out++;
    untraced++;
    addExample(
        "without source ids: "
            + SourceRecordIds.recordId(record.topic(), record.partition(), record.offset()));
  }

  void addAuditRecord(AuditRecord auditRecord, SourceRecordIds sources) {
    var counts =
        switch (auditRecord.outcome()) {
          case FILTERED -> dropped;
          case DELIVERED -> delivered;
          case INVALID, DEAD_LETTERED, SKIPPED -> rejected;
        };
    var rule = Objects.requireNonNullElse(auditRecord.rule(), "no rule named");
    var reason = reason(auditRecord.outcome(), Ascii.truncate(rule, MAX_MESSAGE_LENGTH, "…"));
    if (counts.size() >= MAX_COUNTED_MESSAGES && !counts.containsKey(reason)) {
      reason = reason(auditRecord.outcome(), AuditReport.OTHER_RULES);
    }
    counts.merge(reason, (long) sources.offsets().size(), Long::sum);
    if (isSort() && rule.equals(AuditRecord.LATE)) {
      rejectedAsLate += sources.offsets().size();
    }
    var partitionAudit = partition(sources.topic(), sources.partition());
    var duplicates =
        partitionAudit.addReported(sources, auditRecord.outcome() == Outcome.DEAD_LETTERED);
    doubled += duplicates.size();
    addExample("reported twice", sources, duplicates);
  }

  /** Adds a record of the stage's dead-letter topic. */
  void addDeadLetter(String topic, int partition, long offset, String message) {
    var text = Ascii.truncate(Objects.requireNonNullElse(message, ""), MAX_MESSAGE_LENGTH, "…");
    if (deadLetterMessages.size() < MAX_COUNTED_MESSAGES || deadLetterMessages.containsKey(text)) {
      deadLetterMessages.merge(text, 1L, Long::sum);
    }
    if (!partition(topic, partition).addDeadLetter(offset)) {
      doubled++;
      addExample("two dead letters: " + SourceRecordIds.recordId(topic, partition, offset));
    }
  }

  private static String reason(Outcome outcome, String rule) {
    return switch (outcome) {
      case DEAD_LETTERED -> AuditReport.DEAD_LETTERED + rule;
      case SKIPPED -> AuditReport.SKIPPED + rule;
      case FILTERED, INVALID, DELIVERED -> rule;
    };
  }

  StageResult result() {
    var notes = new ArrayList<>(examples);
    partitions.forEach(
        (partition, found) -> {
          addExamples(notes, "lost", partition, found.lost());
          addExamples(
              notes,
              "reported as dead-lettered or found as a dead letter, but not both",
              partition,
              found.unmatchedDeadLetters());
          addExamples(notes, "unknown source", partition, found.unknown());
          addExamples(
              notes, "reported without an output, but has one", partition, found.contradictions());
          addExamples(notes, "has a result, but is still held", partition, found.heldWithResult());
        });
    return new StageResult(
        stage.name(),
        stage.type().id(),
        partitions.values().stream().mapToLong(PartitionAudit::inputCount).sum(),
        out,
        rejected,
        dropped,
        delivered,
        lookBack,
        sum(PartitionAudit::lost),
        doubled + sum(PartitionAudit::contradictions) + sum(PartitionAudit::heldWithResult),
        sum(PartitionAudit::unknown),
        untraced,
        notes,
        deadLetters(),
        isSort()
            ? new SortResult(
                rejectedAsLate, sum(PartitionAudit::forwardedLate), sum(PartitionAudit::held))
            : null,
        timers.result());
  }

  private DeadLetters deadLetters() {
    var frequent = new LinkedHashMap<String, Long>();
    deadLetterMessages.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MAX_EXAMPLES)
        .forEach(message -> frequent.put(message.getKey(), message.getValue()));
    return frequent.isEmpty()
        ? null
        : new DeadLetters(stage.onPoison().deadLetterTopic(), frequent);
  }

  private long sum(Function<PartitionAudit, BitSet> offsets) {
    return partitions.values().stream().map(offsets).mapToLong(BitSet::cardinality).sum();
  }

  private void addExamples(
      List<String> notes, String what, TopicPartition partition, BitSet offsets) {
    offsets.stream()
        .limit(MAX_EXAMPLES)
        .mapToLong(index -> start.position(stage.name(), partition) + index)
        .mapToObj(
            offset -> SourceRecordIds.recordId(partition.topic(), partition.partition(), offset))
        .forEach(record -> notes.add(what + ": " + record));
  }

  private void addExample(String what, SourceRecordIds sources, List<Long> offsets) {
    offsets.forEach(
        offset ->
            addExample(
                "%s: %s/%d"
                    .formatted(
                        what,
                        SourceRecordIds.recordId(sources.topic(), sources.partition(), offset),
                        sources.ordinal())));
  }

  private void addExample(String example) {
    if (examples.size() < MAX_EXAMPLES) {
      examples.add(example);
    }
  }

  private PartitionAudit partition(String topic, int number) {
    return partitions.computeIfAbsent(
        new TopicPartition(topic, number),
        partition -> new PartitionAudit(start.position(stage.name(), partition)));
  }

  /**
   * Whether each result goes to all output topics, as in built-in stages. Custom code may choose
   * one of them.
   */
  private boolean writesToAll() {
    return stage.type() != StageType.CUSTOM
        && stage.className() == null
        && !stage.config().containsKey("sidecar");
  }

  /**
   * Compares the records of one input partition with the stage's outputs, dead letters and audit
   * records. All sets contain offsets, counted from the first one of the run. Earlier offsets occur
   * only in a replay, and are ignored.
   */
  private final class PartitionAudit {

    private final long first;
    private final BitSet input = new BitSet();
    private final Map<String, BitSet> outputsByTopic = new HashMap<>();
    private final BitSet withoutOutput = new BitSet();
    private final BitSet reportedDeadLetters = new BitSet();
    private final BitSet deadLetters = new BitSet();
    private final BitSet held = new BitSet();
    private final BitSet markedInputs = new BitSet();
    private final BitSet markedOutputs = new BitSet();
    private final Map<Integer, BitSet> recordsByLowOrdinal = new HashMap<>();
    private final Map<Integer, BitSet> highOrdinalsByRecord = new HashMap<>();

    private PartitionAudit(long first) {
      this.first = first;
      outputs.forEach(topic -> outputsByTopic.put(topic, new BitSet()));
    }

    void addInput(long offset) {
      input.set(index(offset));
    }

    void addMarkedInput(long offset) {
      markedInputs.set(index(offset));
    }

    void addMarkedOutput(SourceRecordIds sources) {
      add(markedOutputs, sources);
    }

    /** A record keeps the header of an earlier sort, and counts as late only there. */
    BitSet forwardedLate() {
      return combine(BitSet::andNot, markedOutputs, markedInputs);
    }

    void addHeld(long[] offsets) {
      LongStream.of(offsets).filter(offset -> offset >= first).forEach(one -> held.set(index(one)));
    }

    BitSet held() {
      return held;
    }

    /** Records that the sort will write although they have a result already. */
    BitSet heldWithResult() {
      return combine(BitSet::and, held, combine(BitSet::or, withOutput(), reportedWithoutOutput()));
    }

    long inputCount() {
      return input.cardinality();
    }

    /** Whether none of the sources has an output with this ordinal yet. */
    boolean isNew(SourceRecordIds sources) {
      return indexes(sources).noneMatch(index -> hasOutput(index, sources.ordinal()));
    }

    private boolean hasOutput(int index, int ordinal) {
      boolean isLow = ordinal < DENSE_ORDINALS;
      var seen = isLow ? recordsByLowOrdinal.get(ordinal) : highOrdinalsByRecord.get(index);
      return seen != null && seen.get(isLow ? index : ordinal);
    }

    /**
     * Adds an output. Returns those of its source offsets that already had an output with this
     * ordinal.
     */
    List<Long> addOutput(String topic, SourceRecordIds sources) {
      add(outputsByTopic.get(topic), sources);
      int ordinal = sources.ordinal();
      if (ordinal < DENSE_ORDINALS) {
        return add(recordsByLowOrdinal.computeIfAbsent(ordinal, none -> new BitSet()), sources);
      }
      var known =
          indexes(sources)
              .filter(index -> hasOutput(index, ordinal))
              .mapToObj(index -> first + index)
              .toList();
      indexes(sources)
          .forEach(
              index ->
                  highOrdinalsByRecord.computeIfAbsent(index, none -> new BitSet()).set(ordinal));
      return known;
    }

    /** Adds records of the audit topic. Returns those that were added before. */
    List<Long> addReported(SourceRecordIds sources, boolean asDeadLetters) {
      return add(asDeadLetters ? reportedDeadLetters : withoutOutput, sources);
    }

    /** Adds a record found on the dead-letter topic. Returns false for a duplicate. */
    boolean addDeadLetter(long offset) {
      if (offset < first) {
        return true;
      }
      boolean isNew = !deadLetters.get(index(offset));
      deadLetters.set(index(offset));
      return isNew;
    }

    /**
     * Input records that have no result and are not held by a sort. Dead letters must be both
     * reported and found.
     */
    BitSet lost() {
      var foundDeadLetters = combine(BitSet::and, deadLetters, reportedDeadLetters);
      return combine(BitSet::andNot, input, written(), withoutOutput, foundDeadLetters, held);
    }

    /**
     * Records that are reported as dead-lettered or found on the dead-letter topic, but not both.
     */
    BitSet unmatchedDeadLetters() {
      return combine(BitSet::xor, deadLetters, reportedDeadLetters);
    }

    /** Sources that are not committed records of the partition. */
    BitSet unknown() {
      var sources = combine(BitSet::or, withOutput(), reportedWithoutOutput(), held);
      return combine(BitSet::andNot, sources, input);
    }

    /** Records that are reported without an output but have one, so they were processed twice. */
    BitSet contradictions() {
      return combine(BitSet::and, reportedWithoutOutput(), withOutput());
    }

    /** Records that have an output on all topics that need one. */
    private BitSet written() {
      return writesToAll()
          ? outputsByTopic.values().stream()
              .reduce((one, other) -> combine(BitSet::and, one, other))
              .orElseGet(BitSet::new)
          : withOutput();
    }

    private BitSet withOutput() {
      return combine(BitSet::or, new BitSet(), outputsByTopic.values().toArray(BitSet[]::new));
    }

    private BitSet reportedWithoutOutput() {
      return combine(BitSet::or, withoutOutput, deadLetters, reportedDeadLetters);
    }

    /** Adds the offsets of the sources to a set, and returns those that it already contained. */
    private List<Long> add(BitSet set, SourceRecordIds sources) {
      var known = new ArrayList<Long>();
      indexes(sources)
          .forEach(
              index -> {
                if (set.get(index)) {
                  known.add(first + index);
                }
                set.set(index);
              });
      return known;
    }

    private IntStream indexes(SourceRecordIds sources) {
      return sources.offsets().stream().filter(offset -> offset >= first).mapToInt(this::index);
    }

    private int index(long offset) {
      return Math.toIntExact(offset - first);
    }

    private static BitSet combine(
        BiConsumer<BitSet, BitSet> operation, BitSet first, BitSet... others) {
      var result = (BitSet) first.clone();
      for (var other : others) {
        operation.accept(result, other);
      }
      return result;
    }
  }
}
