package io.hamstring.bench.time;

import io.hamstring.bench.support.BenchBroker;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/**
 * Kills the workers of each stage at even steps of that stage's progress through a backlog. It
 * receives the number of sorted outputs so far.
 */
final class Kills implements IntConsumer {

  /** The share of the backlog over which the kills are spread. */
  private static final double SHARE = 0.8;

  private final BenchBroker kafka;
  private final SortedChain chain;
  private final int events;
  private final int perStage;
  private final Set<StageWorkers> stages = new HashSet<>();

  Kills(BenchBroker kafka, SortedChain chain, int events, int perStage) {
    this.kafka = kafka;
    this.chain = chain;
    this.events = events;
    this.perStage = perStage;
    stages.addAll(List.of(chain.repartition(), chain.sort()));
  }

  @Override
  public void accept(int sorted) {
    killIfDue(chain.repartition(), () -> kafka.committedRecords(chain.repartition().group()));
    killIfDue(chain.sort(), () -> sorted);
  }

  /** Kills a worker of this stage, which can also be a reader of the chain, if it is time to. */
  void killIfDue(StageWorkers stage, LongSupplier progress) {
    stages.add(stage);
    if (stage.kills() < perStage) {
      long done = progress.getAsLong();
      if (done >= SHARE * events * (stage.kills() + 1) / (perStage + 1) && done < events) {
        stage.killOne();
      }
    }
  }

  /** Fails if a stage finished the backlog before all of its kills. */
  void requireAll() {
    if (stages.stream().anyMatch(stage -> stage.kills() < perStage)) {
      throw new IllegalStateException(
          "a stage finished before it was killed " + perStage + " times; use more input");
    }
  }
}
