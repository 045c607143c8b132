package io.hamstring.operator.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Annotations of a pipeline with which users control the operator. */
public record PipelineAnnotations(Map<String, String> annotations) {

  /** While it is {@code "true"}, the operator applies nothing. */
  public static final String PAUSE = "hamstring.io/pause-reconciliation";

  /**
   * {@code <stage>[@<token>][,…]}: the operator restarts the stage's workers once, one after
   * another. A new token restarts them again; without a token, any change of the value does.
   */
  public static final String RESTART = "hamstring.io/restart";

  /**
   * {@code <stage>[@<token>][,…]}: the operator does not wait for the records of a stage that was
   * removed or has other inputs. Each entry serves one edit.
   */
  public static final String DROP_RECORDS = "hamstring.io/drop-records";

  /**
   * {@code <stage>[,…]}, or {@code *} for all: a rollout stops an old worker before it starts a new
   * one, because there is no room for both.
   */
  public static final String STOP_FIRST = "hamstring.io/stop-first";

  /**
   * {@code <group.instance.id>[,…]}: the operator fences these workers and removes them from their
   * groups, although it has never seen their pods.
   */
  public static final String REMOVE_MEMBERS = "hamstring.io/remove-members";

  /**
   * {@code <group>[@<token>][,…]}: the stage with this consumer group starts, although it does not
   * continue where it left off. Each entry serves one edit; see {@link NewGroupEntries}.
   */
  public static final String NEW_GROUP = "hamstring.io/new-group";

  /**
   * {@code <version>[,…]}: the operator treats these versions of stages as proven. The message of a
   * failed rollout names the version.
   */
  public static final String TRUST_VERSION = "hamstring.io/trust-version";

  /** Annotation of a pod template: the token of the last restart. */
  public static final String RESTARTED = "hamstring.io/restarted-for";

  /** Reads the annotations, which may be null. */
  public static PipelineAnnotations of(Map<String, String> annotations) {
    var asked = new TreeMap<String, String>();
    if (annotations != null) {
      annotations.forEach(
          (key, value) -> {
            if (key.startsWith("hamstring.io/") && value != null) {
              asked.put(key, value.strip());
            }
          });
    }
    return new PipelineAnnotations(asked);
  }

  public boolean isPaused() {
    return "true".equalsIgnoreCase(annotations.get(PAUSE));
  }

  /** The stages whose records in former input topics are given up. */
  public List<String> droppedStages() {
    return entries(DROP_RECORDS);
  }

  /** Whether an entry of {@link #NEW_GROUP} names this group, even one that an edit has used. */
  public boolean confirmsGroup(String group) {
    return NewGroupEntries.of(this, List.of()).confirms(group);
  }

  /** Whether the user has decided that this version needs no trial. */
  public boolean trusts(String version) {
    return entries(TRUST_VERSION).contains(version);
  }

  List<String> entries(String annotation) {
    return Stream.of(annotations.getOrDefault(annotation, "").split(","))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  /** Whether a rollout of this stage stops an old worker first. */
  public boolean stopsFirst(String stage) {
    var stages = entries(STOP_FIRST);
    return stages.contains(stage) || stages.contains("*");
  }

  private Set<String> membersToRemove() {
    return new TreeSet<>(entries(REMOVE_MEMBERS));
  }

  /** Warnings about unknown keys and malformed values. The pipeline is empty if it is invalid. */
  public List<SpecProblem> warnings(Optional<Pipeline> pipeline) {
    return new AnnotationValidator(this, pipeline).warnings();
  }

  /** Applies requested removals and restarts to the pipeline. Invalid values become warnings. */
  SpecResolution applyTo(SpecResolution specResolution) {
    var warnings = new ArrayList<>(specResolution.specWarnings());
    warnings.addAll(warnings(specResolution.pipeline()));
    if (specResolution.pipeline().isEmpty()) {
      return SpecResolution.invalid(specResolution.specProblems(), warnings);
    }
    var tokens = tokens();
    var stages = new ArrayList<PipelineStage>();
    for (var stage : specResolution.pipeline().get().stages()) {
      var token = tokens.get(stage.name());
      stages.add(token == null ? stage : restarted(stage, token));
    }
    return SpecResolution.of(
        specResolution
            .pipeline()
            .get()
            .with(stages)
            .annotated(membersToRemove(), entries(NEW_GROUP)),
        warnings);
  }

  private Map<String, String> tokens() {
    var value = annotations.getOrDefault(RESTART, "");
    var tokens = new TreeMap<String, String>();
    for (var entry : value.split(",")) {
      var parts = entry.strip().split("@", 2);
      if (!parts[0].isBlank()) {
        tokens.put(parts[0].strip(), parts.length == 2 ? parts[1].strip() : value);
      }
    }
    return tokens;
  }

  private static PipelineStage restarted(PipelineStage stage, String token) {
    var marked = new HashMap<>(stage.template().annotations());
    marked.put(RESTARTED, token);
    return stage.with(stage.template().withAnnotations(marked));
  }
}
