package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.operator.resources.WorkerPodCache;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.StagePlan;
import io.hamstring.operator.stage.VersionState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The entries of a stage's {@code <name>.rollout} ConfigMap: the rollout state for its workers, and
 * the operator's stored history.
 *
 * <p>During a trial, the ConfigMap also contains the proven pod template. The Deployment stores a
 * hash of that template to detect tampering, because more users may be allowed to write ConfigMaps
 * than Deployments.
 *
 * <p>If the proven version's Secrets change, the ConfigMap marks that version as outdated.
 * Kubernetes starts new pods of that version with the new values, so these pods require a trial
 * too.
 */
record RolloutConfigMap(Map<String, String> entries) {

  /**
   * Deployment annotation with the hash of the pod template in the ConfigMap. The operator uses
   * that template only if the hash matches. Otherwise, a user who can write only ConfigMaps could
   * choose which pods the operator runs.
   */
  static final String FALLBACK_HASH = "hamstring.io/fallback-hash";

  private static final String HISTORY = "memory";
  private static final String FALLBACK = "fallback";

  /**
   * An entry written by earlier releases: the version whose rollout had no capacity for a new pod.
   */
  private static final String STOP_FIRST = "stop-first";

  /**
   * The entries for a plan. Outside a rollout, they mainly hold the proven version and its failure
   * rate.
   *
   * @param fallback the pod template of the proven version, while the Deployment may have another
   */
  static RolloutConfigMap of(
      StagePlan plan,
      Optional<PodTemplateSpec> fallback,
      String reportToken,
      List<Feeder> feeders) {
    var entries = new TreeMap<>(plan.forWorkers().entries());
    entries.put(WorkerPodConstants.REPORT_TOKEN, reportToken);
    var history = plan.history();
    if (!history.equals(RolloutHistory.proven(history.proven()))) {
      entries.put(HISTORY, HistoryJson.write(history));
    }
    Optional.ofNullable(history.predecessor())
        .ifPresent(name -> entries.put(WorkerPodCache.PREDECESSOR, name));
    fallback.ifPresent(template -> entries.put(FALLBACK, PodTemplates.toJson(template)));
    return new RolloutConfigMap(entries).with(feeders);
  }

  /**
   * The stored history of the stage; empty if nothing is stored.
   *
   * @param liveVersion the Deployment's version, or empty
   */
  Optional<RolloutHistory> history(String liveVersion, Instant now) {
    var state = RolloutState.read(entry -> entries.getOrDefault(entry, ""));
    return state.accepted().isEmpty()
        ? Optional.empty()
        : written()
            .filter(history -> state.proven().equals(history.proven()))
            .or(() -> Optional.of(derived(state, liveVersion, now)));
  }

  /** The feeders that the workers have been given; none if the entry is missing or malformed. */
  List<Feeder> feeders() {
    return Feeder.parse(entries.getOrDefault(Feeder.ENTRY, "")).orElse(List.of());
  }

  RolloutConfigMap with(List<Feeder> feeders) {
    var changed = new TreeMap<>(entries);
    changed.put(Feeder.ENTRY, Feeder.format(feeders));
    return new RolloutConfigMap(changed);
  }

  /** The stage's part in a sorted chain, as the workers have been given it. */
  TimeChain timeChain() {
    return TimeChain.parse(entries.getOrDefault(TimeChain.ENTRY, "")).orElse(TimeChain.NONE);
  }

  /**
   * Adds the stage's part in a sorted chain. A stage that has never had one gets no entry, and one
   * that has left its chain keeps an empty entry, which its running workers notice.
   */
  RolloutConfigMap with(TimeChain chain, RolloutConfigMap before) {
    var changed = new TreeMap<>(entries);
    if (chain.takesPart() || before.entries.containsKey(TimeChain.ENTRY)) {
      changed.put(TimeChain.ENTRY, chain.format());
    }
    return new RolloutConfigMap(changed);
  }

  /** Whether a worker of the stage may ever have been ready. */
  boolean hasHadWorkers() {
    return written().filter(history -> history.state() == VersionState.FIRST).isEmpty();
  }

  private Optional<RolloutHistory> written() {
    return Optional.ofNullable(entries.get(HISTORY)).flatMap(HistoryJson::read);
  }

  /**
   * Reconstructs the history from the ConfigMap entries that the workers read. Earlier releases
   * store only those entries, even in the middle of a rollout.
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

  /** The stored pod template, if its hash equals {@code hash}, which may be null. */
  Optional<PodTemplateSpec> fallbackWith(String hash) {
    return fallbackHash()
        .filter(own -> own.equals(hash))
        .map(_ -> PodTemplates.fromJson(entries.get(FALLBACK)));
  }
}
