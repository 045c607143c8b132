package io.hamstring.cli.replay;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.replay.ReplayException;
import io.hamstring.operator.replay.ReplayStatuses;
import io.hamstring.operator.replay.StageGroup;
import io.hamstring.operator.replay.StageWorkers;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operator's own replays, one step at a time. Each topic has 100 records, and the stage is at
 * offset 42 of "in" and at the start of "more".
 */
final class SteppedOperator implements PipelineReplays.Environment, StageGroup {

  private static final Partition INPUT = new Partition("in", 0);

  private final Resource<HamstringPipeline> resource;
  private final PipelineReplays replays = new PipelineReplays(List.of());
  private final Map<Partition, Offset> committed =
      new HashMap<>(Map.of(INPUT, new Offset(42, ""), new Partition("more", 0), new Offset(0, "")));
  private final List<Long> moves = new ArrayList<>();
  private boolean hasStranger;
  private long logStart;

  SteppedOperator(Resource<HamstringPipeline> resource) {
    this.resource = resource;
  }

  void step() {
    var current = resource.get();
    replays.advance(
        SpecResolver.resolveApplied(current).pipeline().orElseThrow(),
        this,
        stage -> Optional.empty());
    // Without a resource version, because a command in another process can edit the spec meanwhile.
    resource
        .unlock()
        .editStatus(
            stored -> {
              stored.setStatus(
                  Objects.requireNonNullElseGet(stored.getStatus(), HamstringPipelineStatus::new));
              stored.getStatus().replays = ReplayStatuses.of(replays.latest());
              return stored;
            });
    replays.onStored(replays.latest());
  }

  boolean isIn(Replay.Phase phase) {
    return replays.latest().stream().anyMatch(replay -> replay.phase() == phase);
  }

  /** Each offset that requests have committed in the topic "in". */
  List<Long> moves() {
    return moves;
  }

  void letStrangerJoin() {
    hasStranger = true;
  }

  @Override
  public StageWorkers workersOf(Pipeline pipeline, PipelineStage stage) {
    return new StageWorkers(true, false, List.of());
  }

  @Override
  public StageGroup groupOf(Pipeline pipeline, PipelineStage stage) {
    return this;
  }

  @Override
  public Instant now() {
    return Instant.EPOCH;
  }

  void deleteAllRecords() {
    logStart = 100;
  }

  @Override
  public SortedMap<Partition, Log> logs(List<String> topics) {
    var logs = new TreeMap<Partition, Log>();
    topics.forEach(topic -> logs.put(new Partition(topic, 0), new Log("id", logStart, 100)));
    return logs;
  }

  @Override
  public Map<String, TopicRetention> retentions(Collection<String> topics) {
    return Map.of();
  }

  /** A record's offset is its time in seconds. */
  @Override
  public Map<Partition, Long> offsetsAt(Set<Partition> partitions, Instant time) {
    return Map.of(INPUT, time.getEpochSecond());
  }

  @Override
  public Map<Partition, Offset> committed() {
    return Map.copyOf(committed);
  }

  @Override
  public Map<Partition, Offset> stableOffsets() {
    return committed();
  }

  @Override
  public void requireOnlyOwnMembers() {
    if (hasStranger) {
      throw ReplayException.permanent("the group has a stranger");
    }
  }

  @Override
  public void fenceWorkers() {
    requireOnlyOwnMembers();
  }

  @Override
  public void commit(Map<Partition, Offset> offsets) {
    committed.putAll(offsets);
    Optional.ofNullable(offsets.get(INPUT)).map(Offset::offset).ifPresent(moves::add);
  }

  @Override
  public void close() {}
}
