package io.hamstring.operator.validation;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.ManagedPipelines;
import io.hamstring.operator.runtime.ErrorBoundary;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.status.AppliedSpec;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.telemetry.PipelineKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects pipelines that use the same exclusive names, such as consumer groups. A pipeline that was
 * applied with a name keeps it. Among pipelines that wait for their first reconciliation, the older
 * one gets it.
 */
public final class ConflictDetector {

  private static final int MAX_CONFLICTS_NAMED = 3;

  private static final Comparator<HamstringPipeline> OLDEST_FIRST =
      Comparator.comparing(
              (HamstringPipeline pipeline) -> pipeline.getMetadata().getCreationTimestamp(),
              Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparing(ManagedPipelines::keyOf);

  private final Supplier<Stream<HamstringPipeline>> stored;
  private final Consumer<PipelineKey> requestReconcile;
  private final Map<PipelineKey, Names> names = new HashMap<>();
  private final Set<PipelineKey> refused = new HashSet<>();

  /**
   * The exclusive names of one pipeline.
   *
   * @param uid changes if the pipeline is deleted and created again
   * @param held what its workers may be using
   * @param expected what its first reconciliation will claim
   */
  private record Names(String uid, Set<String> held, Set<String> expected) {}

  public ConflictDetector(
      Supplier<Stream<HamstringPipeline>> stored, Consumer<PipelineKey> requestReconcile) {
    this.stored = stored;
    this.requestReconcile = requestReconcile;
  }

  /**
   * Reserves all names of a spec that is about to be applied, or none.
   *
   * @return the conflicts as text; empty if the pipeline has the names now
   */
  public synchronized Optional<String> claim(HamstringPipeline resource, Pipeline pipeline) {
    var key = ManagedPipelines.keyOf(resource);
    var own = namesOf(resource);
    var wanted = new HashSet<>(ExclusiveResources.of(pipeline));
    wanted.removeAll(own.held());
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    var owners = ownersOf(wanted, resource);
    if (!owners.isEmpty()) {
      refused.add(key);
      return Optional.of(describe(owners, key));
    }
    wanted.addAll(own.held());
    names.put(key, new Names(own.uid(), Set.copyOf(wanted), own.expected()));
    return Optional.empty();
  }

  /**
   * Releases the names that a pipeline no longer needs. Until an edit is applied in full, it keeps
   * its earlier ones.
   */
  public synchronized void onReconciled(HamstringPipeline resource, ReconcileOutcome outcome) {
    var before = namesOf(resource);
    var held =
        outcome.isApplied()
            ? Set.copyOf(ExclusiveResources.of(outcome.runningPipeline()))
            : before.held();
    names.put(ManagedPipelines.keyOf(resource), new Names(before.uid(), held, Set.of()));
    if (!held.containsAll(before.held()) || !held.containsAll(before.expected())) {
      retryRefused();
    }
  }

  /** Releases all names of a deleted pipeline. */
  public synchronized void forget(PipelineKey key) {
    names.remove(key);
    refused.remove(key);
    retryRefused();
  }

  private void retryRefused() {
    refused.forEach(requestReconcile);
    refused.clear();
  }

  private SortedMap<String, PipelineKey> ownersOf(Set<String> wanted, HamstringPipeline claimant) {
    var owners = new TreeMap<String, PipelineKey>();
    var existing = new HashSet<>(Set.of(ManagedPipelines.keyOf(claimant)));
    for (var other : stored.get().toList()) {
      var key = ManagedPipelines.keyOf(other);
      if (existing.add(key)) {
        var theirs = namesOf(other);
        for (var name : wanted) {
          if (theirs.held().contains(name)) {
            owners.put(name, key);
          } else if (theirs.expected().contains(name)
              && OLDEST_FIRST.compare(other, claimant) < 0) {
            owners.putIfAbsent(name, key);
          }
        }
      }
    }
    // A pipeline can be deleted before its first reconciliation.
    names.keySet().retainAll(existing);
    return owners;
  }

  private static String describe(SortedMap<String, PipelineKey> owners, PipelineKey claimant) {
    var more = owners.size() - MAX_CONFLICTS_NAMED;
    return owners.entrySet().stream()
            .limit(MAX_CONFLICTS_NAMED)
            .map(
                owned ->
                    owned.getKey() + " is already used by " + nameOf(owned.getValue(), claimant))
            .collect(Collectors.joining("; "))
        + (more > 0 ? "; and " + more + " more" : "")
        + ", which had it first. This spec is not applied until one of the two is renamed,"
        + " uses other consumer groups or topics, or is deleted";
  }

  /** The readers of a status may have no right to see other namespaces. */
  private static String nameOf(PipelineKey owner, PipelineKey claimant) {
    return owner.namespace().equals(claimant.namespace())
        ? owner.toString()
        : "a pipeline in another namespace";
  }

  private Names namesOf(HamstringPipeline resource) {
    var uid = resource.getMetadata().getUid();
    return names.compute(
        ManagedPipelines.keyOf(resource),
        (key, known) ->
            known != null && Objects.equals(known.uid(), uid)
                ? known
                : ErrorBoundary.call(
                    key, () -> storedNames(resource), bug -> new Names(uid, Set.of(), Set.of())));
  }

  private static Names storedNames(HamstringPipeline resource) {
    var uid = resource.getMetadata().getUid();
    return AppliedSpec.in(resource)
        .flatMap(applied -> applied.restoreIn(resource))
        .map(running -> new Names(uid, namesIn(running), Set.of()))
        .orElseGet(
            () -> new Names(uid, ReportedStages.exclusiveNames(resource), namesIn(resource)));
  }

  private static Set<String> namesIn(HamstringPipeline resource) {
    return SpecResolver.resolve(resource)
        .pipeline()
        .map(ExclusiveResources::of)
        .map(Set::copyOf)
        .orElse(Set.of());
  }
}
