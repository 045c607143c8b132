package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.spec.TopicFlow;
import io.hamstring.operator.telemetry.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The progress of draining the topics that an edit has removed from a pipeline. The drain is done
 * when no outdated pod is left, the topics are empty, and no sort buffers records from them.
 *
 * <p>A sorted chain also has to know when a single topic has {@linkplain #ended ended}, because a
 * removed sort writes its buffer only then.
 */
public final class Drain {

  public static final Drain NONE = new Drain(Set.of(), DrainCheck.PASSED, Map.of());

  private final Set<FormerTopic> topics;
  private final DrainCheck all;
  private final Map<FormerTopic, DrainCheck> inChains;

  /** A topic that a stage only reads until no record waits there. */
  public record FormerTopic(String stage, String topic) {}

  private Drain(Set<FormerTopic> topics, DrainCheck all, Map<FormerTopic, DrainCheck> inChains) {
    this.topics = topics;
    this.all = all;
    this.inChains = inChains;
  }

  public Set<FormerTopic> topics() {
    return topics;
  }

  public boolean isDone() {
    return all.hasPassed();
  }

  /** The topics of sorted chains from which their stage has nothing more to read. */
  public Set<FormerTopic> ended() {
    return inChains.keySet().stream()
        .filter(former -> inChains.get(former).hasPassed())
        .collect(Collectors.toSet());
  }

  /** This drain if it covers the {@code former} topics of a spec, otherwise a new one. */
  Drain continuedFor(Set<FormerTopic> former) {
    if (former.isEmpty()) {
      return NONE;
    }
    var covers = isDone() ? topics.containsAll(former) : topics.equals(former);
    return covers ? this : new Drain(Set.copyOf(former), DrainCheck.START, Map.of());
  }

  /**
   * The progress according to a snapshot.
   *
   * @param applied the pipeline with its removed stages. Its objects must have been written before
   *     the snapshot was taken, because only then are the pods of the previous spec outdated.
   */
  public Drain after(PipelineSnapshot snapshot, Pipeline applied) {
    if (isDone()) {
      return this;
    }
    var readers = new DrainingReaders(snapshot, applied);
    var checks = new HashMap<FormerTopic, DrainCheck>();
    for (var former : topics) {
      if (snapshot.configMapOf(former.stage()).timeChain().takesPart()) {
        checks.put(former, checkOf(former, readers));
      }
    }
    // A pod that an edit replaces may still write to a former topic.
    var next =
        snapshot.objects().hasOutdatedPods(applied)
            ? DrainCheck.START
            : all.after(snapshot, topics, () -> endsIfAllDelivered(readers));
    return new Drain(topics, next, Map.copyOf(checks));
  }

  private DrainCheck checkOf(FormerTopic former, DrainingReaders readers) {
    var snapshot = readers.snapshot();
    var before = inChains.getOrDefault(former, DrainCheck.START);
    // As for any removed stage, unread records stay in a source topic.
    if (before.hasPassed()
        || snapshot.configMapOf(former.stage()).timeChain().sources().contains(former.topic())) {
      return DrainCheck.PASSED;
    }
    var isStillWritten =
        snapshot.objects().hasOutdatedWriter(readers.applied(), former.topic())
            || new TopicFlow(readers.applied().stages())
                .writersOf(former.topic()).stream()
                    .anyMatch(writer -> writer.isDraining() && !hasFinished(writer, readers));
    return isStillWritten
        ? DrainCheck.START
        : before.after(snapshot, Set.of(former), () -> readers.endsIfEmpty(former));
  }

  private boolean hasFinished(PipelineStage removed, DrainingReaders readers) {
    return removed.inputTopics().stream()
        .map(topic -> new FormerTopic(removed.name(), topic))
        .allMatch(
            input ->
                ended().contains(input)
                    && (!SortedChains.isSort(removed) || readers.hasEmptyBuffer(input)));
  }

  private Optional<Map<Partition, Long>> endsIfAllDelivered(DrainingReaders readers) {
    var found = new HashMap<Partition, Long>();
    for (var former : topics) {
      var ends = readers.endsIfDelivered(former);
      if (ends.isEmpty()) {
        return Optional.empty();
      }
      found.putAll(ends.get());
    }
    return Optional.of(Map.copyOf(found));
  }
}
