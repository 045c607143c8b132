package io.hamstring.recovery.loop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.recovery.simulation.ChangelogWriter;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.recovery.simulation.SimulatedRecord;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A stage that counts in a state store, with records out of order, wrong clocks, values that are
 * too large, and changelogs that were once large, are read under a quota, belong to an earlier
 * input topic, are truncated or do not match. A count may differ from that of an undisturbed run
 * only after a record of its key was too late, or after a decision to discard.
 */
final class StoreWorkload implements Workload {

  private enum Path {
    CHANGELOG_READ,
    ENTRY_REMOVED_AFTER_ITS_TIME,
    ENTRY_REMOVED_FOR_ROOM,
    LATE_RECORD_REPORTED,
    LARGE_HISTORY_IN_SMALL_MEMORY,
    RESTORE_UNDER_A_QUOTA,
    RESTORE_DROPS_EXPIRED_ENTRIES,
    STATE_OF_A_RECREATED_INPUT_KEPT,
    RECREATED_INPUT_WAITS,
    STATE_KEPT,
    STATE_DISCARDED,
    COPIED_STATE_REWOUND
  }

  static final String PLANTED_KEY_PREFIX = "history";

  private static final int PARTITIONS = 4;

  /** Entries of this partition live for days, so the workers remove them only to make room. */
  private static final int LONG_LIVED = 1;

  /** The only partition whose state may be discarded, so that the others' counts are checked. */
  private static final int DISPOSABLE = 3;

  /** From here on, a store has entries. */
  private static final int FILLED_FROM = 20;

  /** A rewind comes late, because the counts of its partition cannot be checked afterwards. */
  private static final int REWIND_FROM_STEP = 3_000;

  /** The same holds for a truncation, if the partition then loses its owner. */
  private static final int TRUNCATE_FROM_STEP = 2_500;

  /** Until the truncation, faults aim at the disposable partition, so that a discard is likely. */
  private static final int DISCARD_FROM_STEP = 1_800;

  /** The stage never touches this key. */
  private static final String INHERITED = "inherited";

  private record Key(Partition partition, String name) {

    static Key of(InputRecord record) {
      return new Key(record.partition(), LateCounter.keyOf(record));
    }
  }

  private final int lookBack;

  /** Whether the input was recreated before the start, and its state is to be kept. */
  private final boolean inheritsState;

  /** Whether a person decides to keep that state, instead of the worker's settings. */
  private final boolean asksForDecision;

  /** The partitions of the recreated input that nobody has decided about yet. */
  private final List<PlantedMismatch> inherited = new ArrayList<>();

  private int steps;
  private final SimulatedCopies copies = new SimulatedCopies();
  private final Set<Key> wereTooLate = new HashSet<>();
  private int partitionOfValues = -1;
  private boolean hasSmallMemory;
  private boolean hasDiscarded;
  private PlantedMismatch mismatch;

  /** Of the disposable partition; null before it. */
  private PlantedTruncation truncation;

  StoreWorkload(Random random) {
    this.lookBack = random.nextInt(4) == 0 ? 2 : 0;
    int kind = random.nextInt(8);
    this.inheritsState = kind < 2;
    this.asksForDecision = kind == 0 && lookBack == 0;
  }

  @Override
  public StateDecision onStateMismatch() {
    return inheritsState && !asksForDecision ? StateDecision.KEEP : null;
  }

  @Override
  public void started(StageSimulation simulation, SimulatedWorker worker) {
    SimulatedCopies.setUp(worker, simulation.kafka.random());
  }

  @Override
  public StageProcessor<?> processor() {
    return new LateCounter(lookBack, record -> wereTooLate.add(Key.of(record)));
  }

  @Override
  public String value(Random random, long offset) {
    partitionOfValues += offset == 0 ? 1 : 0;
    long step = partitionOfValues == LONG_LIVED ? 10_000_000 : 20;
    long time = (1_000 + offset - random.nextInt(4)) * step;
    int kind = random.nextInt(100);
    var key = keyFor(random, offset);
    if (kind < 3) {
      time -= random.nextInt(100) * step;
    } else if (kind < 5) {
      key = "wrong-clock";
      time = kind == 3 ? time / 1_000 : time * 1_000;
    }
    return "%s %d @%d".formatted(key, (random.nextInt(5) == 0 ? 3 : 10) * step, time);
  }

  private static String keyFor(Random random, long offset) {
    int kind = random.nextInt(150);
    if (kind < 3) {
      return List.of("throw", "reject", "large").get(kind);
    }
    if (kind < 10) {
      return "-a";
    }
    return kind < 80
        ? Character.toString('a' + random.nextInt(4))
        : "recent-" + (offset / 3 + random.nextInt(2)) + "-".repeat(120);
  }

  @Override
  public void disturb(StageSimulation simulation) {
    hasSmallMemory = !simulation.traits.hasBacklog();
    var kafka = simulation.kafka;
    if (inheritsState && steps == 0) {
      writeStateOfEarlierInput(kafka);
    }
    steps++;
    if (!inherited.isEmpty()) {
      if (steps % 100 == 0 && inherited.stream().allMatch(one -> isReported(simulation, one))) {
        simulation.paths.count(Path.RECREATED_INPUT_WAITS);
        keepInheritedState(simulation);
      }
      return;
    }

    if (kafka.random().nextInt(500) == 0) {
      kafka.changelogRecordsPerTurn(kafka.random().nextBoolean() ? 25 : Integer.MAX_VALUE);
    }
    var partition = new Partition(SimulatedKafka.TOPIC, kafka.random().nextInt(PARTITIONS));
    if (steps >= DISCARD_FROM_STEP && steps < TRUNCATE_FROM_STEP && !hasDiscarded) {
      partition = new Partition(SimulatedKafka.TOPIC, DISPOSABLE);
    }
    disturb(simulation, partition);
  }

  private void disturb(StageSimulation simulation, Partition partition) {
    var kafka = simulation.kafka;
    if (mismatch != null) {
      if (kafka.random().nextInt(200) == 0 && isReported(simulation, mismatch)) {
        decide(simulation);
      }
    } else if (kafka.random().nextInt(1_000) == 0) {
      writeAndDeleteManyKeys(new ChangelogWriter(kafka, PlantedMismatch.changelogOf(partition)));
      simulation.paths.countIf(hasSmallMemory, Path.LARGE_HISTORY_IN_SMALL_MEMORY);
    } else if (kafka.random().nextInt(300) == 0 && needsDecisionIfDamaged(kafka, partition)) {
      // A stale leader would lack the planted key, and so restore the correct state.
      kafka.staleLeaders.reconnect();
      simulation.stage.restartAround(() -> mismatch = PlantedMismatch.in(kafka, partition));
      if (kafka.offset(partition).orElseThrow().metadata().isEmpty()) {
        simulation.limit.resetAt(partition, kafka.committed(partition));
      }
    } else {
      changeHistory(simulation, partition);
    }
  }

  private void changeHistory(StageSimulation simulation, Partition partition) {
    var kafka = simulation.kafka;
    var disposable = new Partition(SimulatedKafka.TOPIC, DISPOSABLE);
    if (steps % 300 == 0) {
      kafka.changelogPartition(PlantedMismatch.changelogOf(partition)).compact();
    } else if (steps >= TRUNCATE_FROM_STEP
        && truncation == null
        && isRunning(simulation, disposable)) {
      truncation = new PlantedTruncation(simulation, disposable);
      copies.ignore(disposable);
    } else if (steps >= REWIND_FROM_STEP
        && steps % 100 == 0
        && !inheritsState
        && kafka.committed(disposable) > 0
        && SimulatedCopies.markOf(kafka, disposable).isPresent()) {
      simulation.stage.restartAround(() -> simulation.rewind(disposable));
      simulation.paths.count(Path.COPIED_STATE_REWOUND);
      hasDiscarded = true;
    }
  }

  /** Whether a worker has a store that only a decision could replace. */
  private boolean isRunning(StageSimulation simulation, Partition partition) {
    return lookBack == 0
        && !inheritsState
        && simulation.kafka.committed(partition) > FILLED_FROM
        && simulation.stage.workers().stream()
            .filter(worker -> !worker.paused)
            .flatMap(worker -> worker.processingLoop.partitions().find(partition).stream())
            .anyMatch(owner -> owner.checkpoint.logged().isPresent());
  }

  /**
   * Its expired entries need more than a small memory. Only some partitions get the tag, because
   * earlier releases write none.
   */
  private void writeStateOfEarlierInput(SimulatedKafka kafka) {
    var store = StateSnapshot.EMPTY.open();
    store.putText(INHERITED, "1");
    for (int time = 0; time < 50; time++) {
      store.advanceTo(new SimulatedRecord(new Partition(SimulatedKafka.TOPIC, 0), time, null));
      store.put("old" + time, new byte[200], Duration.ofMillis(1));
    }
    var tag = new RecordHeader(ChangelogUpdate.INPUT_TAG, new byte[Integer.BYTES]);
    for (int number = 0; number < PARTITIONS; number++) {
      var writer =
          new ChangelogWriter(
              kafka, PlantedMismatch.changelogOf(new Partition(SimulatedKafka.TOPIC, number)));
      var headers = number % 2 == 0 ? new RecordHeader[] {tag} : new RecordHeader[0];
      store
          .snapshot()
          .changesSince(
              StateSnapshot.EMPTY, change -> writer.write(change.key(), change.value(), headers));
      if (asksForDecision) {
        inherited.add(PlantedMismatch.found(kafka, new Partition(SimulatedKafka.TOPIC, number)));
      }
    }
  }

  private static boolean isReported(StageSimulation simulation, PlantedMismatch planted) {
    return simulation.stage.workers().stream().anyMatch(planted::isReportedBy);
  }

  private void keepInheritedState(StageSimulation simulation) {
    simulation.stage.restartAround(() -> inherited.forEach(one -> one.decide(StateDecision.KEEP)));
    inherited.clear();
  }

  private boolean needsDecisionIfDamaged(SimulatedKafka kafka, Partition partition) {
    return lookBack == 0
        && !inheritsState
        && kafka.committed(partition) > FILLED_FROM
        && !PlantedMismatch.isDecided(kafka, partition)
        && !((hasDiscarded || truncation != null) && partition.number() == DISPOSABLE);
  }

  /** Together they need more than a small memory. */
  private static void writeAndDeleteManyKeys(ChangelogWriter changelog) {
    for (var value : new byte[][] {new byte[110], null}) {
      for (int i = 0; i < 100; i++) {
        changelog.write((PLANTED_KEY_PREFIX + i).getBytes(UTF_8), value);
      }
    }
  }

  private void decide(StageSimulation simulation) {
    boolean discards = mismatch.partition().number() == DISPOSABLE;
    simulation.stage.restartAround(
        () -> mismatch.decide(discards ? StateDecision.DISCARD : StateDecision.KEEP));
    simulation.paths.count(discards ? Path.STATE_DISCARDED : Path.STATE_KEPT);
    hasDiscarded |= discards;
    mismatch = null;
  }

  @Override
  public void mend(StageSimulation simulation) {
    if (mismatch != null) {
      decide(simulation);
    }
    if (!inherited.isEmpty()) {
      keepInheritedState(simulation);
    }
  }

  @Override
  public void check(StageSimulation simulation) {
    inherited.forEach(PlantedMismatch::requireUntouched);
    if (mismatch != null) {
      mismatch.requireUntouched();
    }
    hasDiscarded |= truncation != null && truncation.discardIfInDoubt();
    copies.check(simulation);
    for (var worker : simulation.stage.workers()) {
      checkStores(simulation, worker);
      var state = worker.processingLoop.report().diagnostics().state();
      simulation.paths.countIf(
          state.changelogProblem() != null && state.changelogProblem().contains("quota"),
          Path.RESTORE_UNDER_A_QUOTA);
      simulation.paths.countIf(
          state.warnings().stream()
              .anyMatch(warning -> warning.kind() == StateReport.Warning.Kind.RECORDS_TOO_LATE),
          Path.LATE_RECORD_REPORTED);
      if (state.lastLoss() != null
          && !(hasDiscarded && state.lastLoss().partition() == DISPOSABLE)) {
        throw new SimulationError("state was lost without a decision: " + state.lastLoss());
      }
    }
    if (!simulation.hasFaults() && simulation.kafka.lag() == 0) {
      simulation.paths.countIf(simulation.kafka.changelogReads() > 0, Path.CHANGELOG_READ);
      simulation.paths.countIf(
          !hasSmallMemory && hasRemovedEntries(simulation.kafka, 0),
          Path.ENTRY_REMOVED_AFTER_ITS_TIME);
      simulation.paths.countIf(
          hasRemovedEntries(simulation.kafka, LONG_LIVED), Path.ENTRY_REMOVED_FOR_ROOM);
    }
  }

  private void checkStores(StageSimulation simulation, SimulatedWorker worker) {
    for (var partition : worker.processingLoop.partitions().all()) {
      simulation.paths.countIf(
          partition.checkpoint.logged().filter(StateSnapshot::hasPackedEntries).isPresent(),
          Path.RESTORE_DROPS_EXPIRED_ENTRIES);
      if (inheritsState
          && partition.hasState()
          && partition.checkpoint.committedState() instanceof StateSnapshot store) {
        if (store.open().get(INHERITED) == null) {
          throw new SimulationError(
              partition.partition + " has lost the state that it should keep");
        }
        simulation.paths.count(Path.STATE_OF_A_RECREATED_INPUT_KEPT);
      }
    }
  }

  /** The stage never deletes these keys. */
  private static boolean hasRemovedEntries(SimulatedKafka kafka, int partition) {
    return kafka
        .changelog(PlantedMismatch.changelogOf(new Partition(SimulatedKafka.TOPIC, partition)))
        .stream()
        .anyMatch(
            change -> change.value() == null && new String(change.key(), UTF_8).contains("recent"));
  }

  @Override
  public boolean isAtRest() {
    return truncation == null || !truncation.awaitsRepair();
  }

  @Override
  public boolean mayDiffer(OutputRecord output) {
    var source = output.source();
    return wereTooLate.contains(Key.of(source))
        || (hasDiscarded && source.partition().number() == DISPOSABLE);
  }

  /** Connections fail at random, and one worker may get all partitions. */
  @Override
  public boolean mayWait(Partition partition, ProblemCode cause) {
    return cause == ProblemCode.STATE_CHANGELOG
        || cause == ProblemCode.STATE_RESTORE
        || (cause == ProblemCode.STATE_MEMORY && hasSmallMemory)
        || (cause == ProblemCode.STATE_MISMATCH && isDamaged(partition));
  }

  private boolean isDamaged(Partition partition) {
    return !inherited.isEmpty()
        || (mismatch != null && mismatch.partition().equals(partition))
        || (truncation != null && partition.number() == DISPOSABLE);
  }

  @Override
  public List<Enum<?>> paths() {
    return Stream.<Enum<?>[]>of(
            Path.values(), SimulatedCopies.Path.values(), PlantedTruncation.Path.values())
        .flatMap(Stream::of)
        .toList();
  }
}
