package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.VersionState;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The entries of a stage's ConfigMap {@code <name>.rollout}: what its workers must know, and what
 * the operator remembers.
 *
 * <p>During a trial it has the proven pod template. The Deployment has a hash of that, because more
 * people may write ConfigMaps than Deployments. If the proven version's Secrets change, it names
 * that version as outdated: Kubernetes starts old pods with the new values, so they need a trial
 * too.
 */
record RolloutConfigMap(Map<String, String> entries) {

  /**
   * Annotation of the Deployment: hash of the stored pod template. More people may write ConfigMaps
   * than Deployments, and they must not choose what the operator runs.
   */
  static final String FALLBACK_HASH = "hamstring.io/fallback-hash";

  private static final String HISTORY = "memory";
  private static final String FALLBACK = "fallback";

  /** Entry of earlier releases: the version for whose rollout there was no room. */
  private static final String STOP_FIRST = "stop-first";

  /**
   * The entries for a plan. Those of a stage at rest have only its version and its failure rate.
   *
   * @param fallback the pod template of the proven version, while the Deployment may have another
   */
  static RolloutConfigMap of(StagePlan plan, Optional<PodTemplateSpec> fallback) {
    var entries = new TreeMap<>(plan.forWorkers().entries());
    var history = plan.history();
    if (!history.equals(RolloutHistory.proven(history.proven()))) {
      entries.put(HISTORY, HistoryJson.write(history));
    }
    Optional.ofNullable(history.predecessor())
        .ifPresent(name -> entries.put(WorkerPodCache.PREDECESSOR, name));
    fallback.ifPresent(template -> entries.put(FALLBACK, PodTemplates.toJson(template)));
    return new RolloutConfigMap(entries);
  }

  /**
   * The stored history of the stage; empty if nothing is stored.
   *
   * @param liveVersion that of the Deployment, or empty
   */
  Optional<RolloutHistory> history(String liveVersion, Instant now) {
    var state = RolloutState.read(entry -> entries.getOrDefault(entry, ""));
    return state.accepted().isEmpty()
        ? Optional.empty()
        : written()
            .filter(history -> state.proven().equals(history.proven()))
            .or(() -> Optional.of(derived(state, liveVersion, now)));
  }

  /** Whether a worker of the stage may ever have been ready. */
  boolean hasHadWorkers() {
    return written().filter(history -> history.state() == VersionState.FIRST).isEmpty();
  }

  private Optional<RolloutHistory> written() {
    return Optional.ofNullable(entries.get(HISTORY)).flatMap(HistoryJson::read);
  }

  /**
   * Derives the history from the entries for the workers. Earlier releases store only those, even
   * in the middle of a rollout.
   */
  private RolloutHistory derived(RolloutState state, String liveVersion, Instant now) {
    var history = RolloutHistory.proven(state.proven());
    if (entries.containsKey(STOP_FIRST)) {
      history = history.with(new RolloutHistory.Room(entries.get(STOP_FIRST), false, now));
    }
    return state.accepts(liveVersion)
        ? history
        : history.in(VersionState.ON_TRIAL, RolloutHistory.Trial.of(liveVersion, state.baseline()));
  }

  Optional<String> fallbackHash() {
    return Optional.ofNullable(entries.get(FALLBACK)).map(ContentHash::of);
  }

  /** The stored pod template, if it has this hash, which may be null. */
  Optional<PodTemplateSpec> fallbackWith(String hash) {
    return fallbackHash()
        .filter(own -> own.equals(hash))
        .map(same -> PodTemplates.fromJson(entries.get(FALLBACK)));
  }
}
