package io.hamstring.operator.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.replay.ReplayStatuses;
import io.hamstring.operator.resources.ApiErrors;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.runtime.WorkQueue;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.telemetry.PipelineKey;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the status of pipelines whose state has changed, and records Events for changed
 * conditions. Its methods return at once.
 *
 * <p>A JSON patch tests the UID and replaces the whole status, also what others wrote there.
 * Server-side apply would fail completely if an older CRD lacks one field.
 */
public final class StatusUpdater implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(StatusUpdater.class);

  private static final PatchContext JSON_PATCH =
      new PatchContext.Builder()
          .withPatchType(PatchType.JSON)
          .withFieldManager(ResourceApplier.FIELD_MANAGER)
          .build();

  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final IntSupplier pipelineCount;
  private final StatusBuilder statusBuilder;
  private final EventRecorder eventRecorder;
  private final Clock clock;
  private final WorkQueue<StateOwner> queue = new WorkQueue<>("status", this::updateNow);

  // The pipelines whose last write got no answer, and those whose last answer was a rejection.
  private final Set<StateOwner> unanswered = ConcurrentHashMap.newKeySet();
  private final Set<StateOwner> rejected = ConcurrentHashMap.newKeySet();

  /** Has the state of one pipeline. */
  public interface StateOwner {

    PipelineKey key();

    /** Empty before the first reconciliation and after the deletion. */
    Optional<PipelineState> state();

    void onStatusWritten(WrittenStatus written);

    /** What {@code status.replays} should have. */
    default List<Replay> replays() {
      return List.of();
    }

    /** The API server has stored these, so the operator may act on them. */
    default void onReplaysStored(List<Replay> stored) {}
  }

  public StatusUpdater(
      KubernetesClient client,
      IntSupplier pipelineCount,
      StatusBuilder statusBuilder,
      EventRecorder eventRecorder,
      Clock clock) {
    this.client = client;
    this.pipelineCount = pipelineCount;
    this.statusBuilder = statusBuilder;
    this.eventRecorder = eventRecorder;
    this.clock = clock;
  }

  /** Updates the status of a pipeline soon, if it has changed and an update is due. */
  public void update(StateOwner owner) {
    queue.add(owner);
  }

  /** The pipelines whose stored status is outdated, because the last write failed. */
  public Set<PipelineKey> failing() {
    return Stream.concat(unanswered.stream(), rejected.stream())
        .filter(owner -> owner.state().isPresent())
        .map(StateOwner::key)
        .collect(Collectors.toSet());
  }

  private void updateNow(StateOwner owner) {
    try {
      owner.state().ifPresent(state -> write(owner, state));
      unanswered.remove(owner);
    } catch (KubernetesClientException failed) {
      unanswered.add(owner);
      LOG.atWarn()
          .addKeyValue("namespace", owner.key().namespace())
          .addKeyValue("pipeline", owner.key().name())
          .addKeyValue("because", ApiErrors.messageOf(failed))
          .log("cannot update the pipeline status; retrying shortly");
      queue.addAfter(owner, RETRY_DELAY);
    }
  }

  private void write(StateOwner owner, PipelineState state) {
    var now = clock.instant();
    var before = state.written();
    var fresh = statusBuilder.build(state, now);
    fresh.replays = ReplayStatuses.of(owner.replays());
    var sinceWrite = Duration.between(before.at(), now);
    if (!isDue(before.status(), fresh, sinceWrite, pipelineCount.getAsInt())) {
      return;
    }
    var resource = state.outcome().resource();
    HamstringPipeline stored;
    try {
      stored = replaceStatus(resource, fresh);
      rejected.remove(owner);
    } catch (KubernetesClientException refused) {
      if (ApiErrors.isTransient(refused)) {
        throw refused;
      }
      if (!ResourceApplier.isAlive(client, resource)) {
        // The informer has yet to notice.
        return;
      }
      // The status is not written again until it changes.
      stored = resource;
      rejected.removeIf(deleted -> deleted.state().isEmpty());
      rejected.add(owner);
      eventRecorder.statusRejected(resource, ApiErrors.messageOf(refused));
    }
    eventRecorder.conditionsChanged(resource, before.status(), fresh);
    eventRecorder.versionsProven(resource, before.status(), fresh);
    owner.onStatusWritten(new WrittenStatus(fresh, now, WrittenStatus.versionOf(stored)));
    if (stored.getStatus() != null) {
      owner.onReplaysStored(ReplayStatuses.in(stored.getStatus()));
    }
  }

  /**
   * Whether to write the status now: conditions and other values that users wait for at once, other
   * numbers and messages from time to time.
   *
   * @param stored the stored status, or null
   * @param pipelines number of all pipelines
   */
  static boolean isDue(
      HamstringPipelineStatus stored,
      HamstringPipelineStatus fresh,
      Duration sinceWrite,
      int pipelines) {
    if (stored == null) {
      return true;
    }
    var before = PersistedState.asJson(stored);
    var after = PersistedState.asJson(fresh);
    if (before.equals(after)) {
      return false;
    }
    removeFigures(before);
    removeFigures(after);
    // With the poll interval, figures are at most 30 seconds old. With more than 500 pipelines they
    // are up to 60 seconds old, so that the API server has at most 20 writes a second.
    return !before.equals(after)
        || !AppliedSpec.appliedIn(stored).equals(AppliedSpec.appliedIn(fresh))
        || sinceWrite.toSeconds() >= Math.max(25, Math.min(55, pipelines / 20));
  }

  private static void removeFigures(ObjectNode status) {
    status.remove(List.of("summary", "memory"));
    for (var condition : status.path("conditions")) {
      ((ObjectNode) condition).remove("lastTransitionTime");
      // This message only changes after an edit.
      if (!condition.path("type").asText().equals("SpecValid")) {
        ((ObjectNode) condition).remove("message");
      }
    }
    for (var stage : status.path("stages")) {
      ((ObjectNode) stage)
          .remove(
              List.of(
                  "partitions",
                  "lag",
                  "lagAge",
                  "state",
                  "lookupTables",
                  "eventTime",
                  "lastRecovery"));
      stage.path("problems").forEach(problem -> ((ObjectNode) problem).retain("type", "reason"));
      if (stage.path("scaling") instanceof ObjectNode scaling) {
        scaling.retain("replicas");
      }
    }
  }

  /**
   * Uses a JSON patch, because server-side apply rejects the whole status if the CRD is older than
   * the operator and lacks a field. The patch does nothing if a new pipeline has the same name.
   */
  private HamstringPipeline replaceStatus(
      HamstringPipeline resource, HamstringPipelineStatus status) {
    var metadata = resource.getMetadata();
    var patch =
        List.of(
            Map.of("op", "test", "path", "/metadata/uid", "value", metadata.getUid()),
            Map.of("op", "add", "path", "/status", "value", status));
    // With only a name, the client would read the pipeline first.
    return client
        .resource(resource)
        .subresource("status")
        .patch(JSON_PATCH, client.getKubernetesSerialization().asJson(patch));
  }

  /** Stops all threads. The next operator writes what is missing. */
  @Override
  public void close() {
    queue.close();
  }
}
