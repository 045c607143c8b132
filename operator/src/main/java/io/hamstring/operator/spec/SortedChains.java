package io.hamstring.operator.spec;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.PacingAllowance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stages of a pipeline that track event time: each {@code sort}, every stage upstream of one,
 * and each stage whose only input is a sort's output. In a valid pipeline, each of their input
 * topics has one writing stage, or none if it is a <em>source</em>. Lookup tables and dead letters
 * carry no event time, and do not count.
 *
 * <p>A removed stage stays in its chain while it drains.
 *
 * @param formerOutputs by stage name, the topics that only its earlier version writes
 */
public record SortedChains(List<PipelineStage> stages, Map<String, List<String>> formerOutputs) {

  public SortedChains(List<PipelineStage> stages) {
    this(stages, Map.of());
  }

  public static SortedChains of(Pipeline pipeline) {
    return new SortedChains(pipeline.stages());
  }

  /** The stages of type {@code sort}, in the order of the spec. */
  public List<PipelineStage> sorts() {
    return stages.stream().filter(SortedChains::isSort).toList();
  }

  public static boolean isSort(PipelineStage stage) {
    return stage.type() == StageType.SORT;
  }

  /** The stages of all chains, in the order of the spec. */
  public List<PipelineStage> members() {
    var leading = namesOf(sortsAndUpstream());
    return stages.stream()
        .filter(stage -> leading.contains(stage.name()) || hasSortedInput(stage))
        .toList();
  }

  /** Whether the stage's only input is the output of a sort. */
  public boolean hasSortedInput(PipelineStage stage) {
    return stage.inputTopics().size() == 1
        && writerOf(stage.inputTopics().getFirst()).filter(SortedChains::isSort).isPresent();
  }

  /** The sorts that receive the stage's records, directly or through other stages. */
  public List<PipelineStage> sortsDownstreamOf(PipelineStage stage) {
    return sorts().stream()
        .filter(sort -> namesOf(upstreamOf(sort)).contains(stage.name()))
        .toList();
  }

  /** The stage's output topics whose records reach a sort. */
  public List<String> topicsTowardsSort(PipelineStage stage) {
    var read = sortsAndUpstream().stream().flatMap(one -> one.inputTopics().stream()).toList();
    return outputsOf(stage).filter(read::contains).toList();
  }

  /** The output topics whose readers can follow the stage's time. */
  public List<String> timedOutputsOf(PipelineStage stage) {
    return isSort(stage) ? outputsOf(stage).toList() : topicsTowardsSort(stage);
  }

  /** The {@link #timedOutputsOf} all stages. */
  public Set<String> timedTopics() {
    return sortsAndUpstream().stream()
        .flatMap(stage -> timedOutputsOf(stage).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * The bytes that the stage can write ahead of its time, which the smallest downstream sort
   * determines; 0 if the stage is not paced.
   */
  public long allowanceOf(PipelineStage stage) {
    return isSort(stage)
        ? 0
        : sortsDownstreamOf(stage).stream().mapToLong(this::allowanceUpstreamOf).min().orElse(0);
  }

  private long allowanceUpstreamOf(PipelineStage sort) {
    int paced = (int) upstreamOf(sort).stream().filter(stage -> !isSort(stage)).count();
    return PacingAllowance.of(StateMemoryResolver.bytesOf(sort), paced);
  }

  /**
   * The stage that writes the topic; empty for a source. While a removed stage is still writing the
   * topic beside its replacement, it is the removed stage, whose records are the older ones.
   */
  public Optional<PipelineStage> writerOf(String topic) {
    return writersOf(topic)
        .filter(PipelineStage::isDraining)
        .findFirst()
        .or(() -> writersOf(topic).findFirst());
  }

  /** The stages that can hold back this stage's time, each after the stages upstream of it. */
  public List<PipelineStage> upstreamOf(PipelineStage stage) {
    var found = new ArrayList<PipelineStage>();
    addWriters(stage, new HashSet<>(Set.of(stage.name())), found);
    return List.copyOf(found);
  }

  private List<PipelineStage> sortsAndUpstream() {
    var found = new ArrayList<>(sorts());
    var visited = namesOf(found);
    sorts().forEach(sort -> addWriters(sort, visited, found));
    return found;
  }

  private void addWriters(PipelineStage reader, Set<String> visited, List<PipelineStage> found) {
    for (var writer : reader.inputTopics().stream().flatMap(this::writersOf).toList()) {
      if (visited.add(writer.name())) {
        addWriters(writer, visited, found);
        found.add(writer);
      }
    }
  }

  private Stream<PipelineStage> writersOf(String topic) {
    return stages.stream().filter(stage -> outputsOf(stage).anyMatch(topic::equals));
  }

  private Stream<String> outputsOf(PipelineStage stage) {
    var former = formerOutputs.getOrDefault(stage.name(), List.of());
    return Stream.concat(stage.outputTopics().stream(), former.stream()).distinct();
  }

  private static Set<String> namesOf(List<PipelineStage> stages) {
    return new HashSet<>(stages.stream().map(PipelineStage::name).toList());
  }
}
