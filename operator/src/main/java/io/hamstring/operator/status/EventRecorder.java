package io.hamstring.operator.status;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.UrlPasswords;
import io.hamstring.operator.condition.SummaryNames;
import io.hamstring.operator.fencing.AdminCallResult;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.kafka.PartitionIncrease;
import io.hamstring.operator.message.Runbook;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.resources.ResourceApplier;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.VersionState;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.SymptomType;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the Kubernetes Events of pipelines, and the same messages to the log. */
public record EventRecorder(KubernetesClient client, Clock clock) {

  private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

  /** Limit of the Kubernetes API. */
  private static final int MAX_MESSAGE = 1024;

  /** The end of a message has its action, so a message that is too long loses its middle. */
  private static final int KEPT_END = 400;

  private static final String TOPIC_EVENTS = "Events about topics";

  /** Other conditions already have an Event for what these two summarize. */
  private static final Set<String> SUMMARIES = Set.of(SummaryNames.HEALTHY, SummaryNames.STALLED);

  /**
   * Records each condition whose status changed. Conditions that start healthy have no Event.
   *
   * @param stored the status before, or null
   */
  void conditionsChanged(
      HamstringPipeline pipeline, HamstringPipelineStatus stored, HamstringPipelineStatus fresh) {
    var before = new HashMap<String, PipelineCondition>();
    if (stored != null && stored.conditions != null) {
      stored.conditions.forEach(condition -> before.put(condition.type, condition));
    }
    for (var condition : fresh.conditions) {
      var was = before.get(condition.type);
      if (isNews(was, condition)) {
        record(
            pipeline,
            condition.type + condition.status + condition.reason + condition.lastTransitionTime,
            isWarning(condition, fresh) ? "Warning" : "Normal",
            condition.reason,
            condition.type + " is " + condition.status + ": " + condition.message);
      }
      if (condition.status.equals(ConditionStatus.TRUE.text())) {
        var announced = was == null || isNews(was, condition) ? condition : was;
        stagesChanged(
            pipeline,
            announced,
            StoredProblems.byStage(stored, condition.type),
            StoredProblems.byStage(fresh, condition.type));
      }
    }
  }

  /**
   * Records the stages that get or lose a problem while its condition is true.
   *
   * @param announced the condition, whose message needs no second Event
   */
  private void stagesChanged(
      HamstringPipeline pipeline,
      PipelineCondition announced,
      Map<String, PipelineCondition> before,
      Map<String, PipelineCondition> after) {
    after.forEach(
        (stage, problem) -> {
          if (StoredProblems.isNew(before.get(stage), problem)
              && !String.valueOf(announced.message).startsWith(problem.message)) {
            record(
                pipeline,
                stage + problem.type + problem.reason + problem.lastTransitionTime,
                "Warning",
                problem.reason,
                problem.type + " is True: " + problem.message);
          }
        });
    before.forEach(
        (stage, problem) -> {
          if (!after.containsKey(stage)) {
            record(
                pipeline,
                stage + problem.type + " ended " + problem.lastTransitionTime,
                "Normal",
                "StageProblemEnded",
                "%s has cleared in stage %s, but still affects another stage"
                    .formatted(problem.type, stage));
          }
        });
  }

  private static boolean isNews(PipelineCondition was, PipelineCondition is) {
    if (SUMMARIES.contains(is.type)) {
      return false;
    }
    if (was == null) {
      return isBad(is);
    }
    // After a rollout without traffic, the condition is False already when the version fails.
    if (is.type.equals(SummaryNames.PROGRESSING) && is.reason.equals(SummaryNames.ROLLOUT_FAILED)) {
      return !is.reason.equals(was.reason);
    }
    // Symptoms become unknown and known again whenever information is missing for a while.
    return !was.status.equals(is.status)
        && (SymptomType.ofId(is.type).isEmpty() || isBad(is) || isBad(was));
  }

  private static boolean isWarning(PipelineCondition condition, HamstringPipelineStatus status) {
    return isBad(condition) && !isWaitingForRollout(condition, status)
        || isStalledBy(condition, status);
  }

  /** Workers that fail to start cause a separate warning from the WorkersNotReady condition. */
  private static boolean isWaitingForRollout(
      PipelineCondition condition, HamstringPipelineStatus status) {
    var conditions = new StatusConditions(status);
    var workersNotReady = SymptomType.WORKERS_NOT_READY.id();
    return condition.type.equals(SummaryNames.READY)
        && List.of(SummaryNames.ROLLOUT_IN_PROGRESS, workersNotReady).contains(condition.reason)
        && conditions.isTrue(SummaryNames.PROGRESSING)
        && (condition.reason.equals(SummaryNames.ROLLOUT_IN_PROGRESS)
            || !conditions.isTrue(workersNotReady));
  }

  /** {@code Stalled} has no Events of its own; it repeats the reason of {@code Progressing}. */
  private static boolean isStalledBy(PipelineCondition cause, HamstringPipelineStatus status) {
    return status.conditions.stream()
        .anyMatch(
            one ->
                one.type.equals(SummaryNames.STALLED)
                    && one.status.equals(ConditionStatus.TRUE.text())
                    && one.reason.equals(cause.reason));
  }

  private static boolean isBad(PipelineCondition condition) {
    var isSymptom = SymptomType.ofId(condition.type).isPresent();
    var bad = isSymptom ? ConditionStatus.TRUE : ConditionStatus.FALSE;
    return condition.status.equals(bad.text()) && !condition.type.equals(SummaryNames.PROGRESSING);
  }

  /**
   * Records each stage whose version has become proven.
   *
   * @param stored the previous status, or null
   */
  void versionsProven(
      HamstringPipeline pipeline, HamstringPipelineStatus stored, HamstringPipelineStatus fresh) {
    if (stored == null || stored.stages == null || fresh.stages == null) {
      return;
    }
    for (var stage : fresh.stages) {
      if (stored.stages.stream().anyMatch(before -> hasBecomeProven(before, stage))) {
        var message = "stage %s: version %s is proven".formatted(stage.name, stage.version);
        record(pipeline, message + fresh.observedGeneration, "Normal", "VersionProven", message);
      }
    }
  }

  private static boolean hasBecomeProven(StageStatus before, StageStatus after) {
    var proven = VersionState.PROVEN.id();
    return after.name.equals(before.name)
        && proven.equals(after.versionState)
        && before.versionState != null
        && !(proven.equals(before.versionState) && Objects.equals(before.version, after.version));
  }

  public void partitionsAdded(HamstringPipeline pipeline, PartitionIncrease topic) {
    warn(
        pipeline,
        topic.toString(),
        "PartitionsAdded",
        "topic %s now has %s partitions instead of %s. From now on, records with the same key may"
            + " go to another partition",
        topic.topic(),
        topic.to(),
        topic.from());
  }

  /** Records the result of a fencing task, unless it had nothing to do. */
  public void workerFenced(HamstringPipeline pipeline, FencingTask task) {
    var isRefused = task.lastFailure().kind() == AdminCallResult.Kind.FORBIDDEN;
    if (!task.hasRemovedMember() && !isRefused) {
      return;
    }
    var worker = task.deadWorker();
    var result =
        "stage %s, pod %s (%s): fenced producers: %s, removed group members: %s, after %s ms"
            .formatted(
                worker.stage().stage(),
                worker.pod(),
                worker.cause().description(),
                task.fencing().isFinal() ? 1 : 0,
                task.hasRemovedMember() ? 1 : 0,
                task.took().toMillis());
    record(
        pipeline,
        worker + " " + task.detectedAt(),
        "Warning",
        isRefused ? "FencingNotAuthorized" : "WorkerFenced",
        isRefused
            ? Runbook.pointTo(
                "NotAuthorized",
                result + "; grant the operator the permission " + task.lastFailure().detail())
            : result);
  }

  public void partitionsNotRemoved(HamstringPipeline pipeline, int from, int to) {
    warn(
        pipeline,
        "fewer partitions " + from + " " + to + " " + pipeline.getMetadata().getGeneration(),
        "PartitionsNotRemoved",
        "spec.kafka.topics.partitions changed from %s to %s, but Kafka cannot remove partitions,"
            + " so existing topics keep theirs",
        from,
        to);
  }

  public void changeReverted(HamstringPipeline pipeline, String field) {
    warn(
        pipeline,
        "reverted " + field,
        "ChangeReverted",
        "an external edit changed %s, and the operator has restored it; change the"
            + " HamstringPipeline instead. To keep manual changes, set the annotation %s=true on"
            + " the pipeline",
        field,
        PipelineAnnotations.PAUSE);
  }

  /** The warning names the version, so a repetition creates no second Event. */
  public void versionWithoutOutput(HamstringPipeline pipeline, String stage, String warning) {
    var reason = "VersionWithoutOutput";
    var message = Runbook.pointTo(reason, "stage %s: %s".formatted(stage, warning));
    record(pipeline, message, "Warning", reason, message);
  }

  /** Records the new phase of a replay. */
  public void replayChanged(HamstringPipeline pipeline, Replay replay) {
    var reason = "Replay" + replay.phase().id();
    var message =
        "stage %s, request %s: %s".formatted(replay.stage(), replay.id(), replay.message());
    record(
        pipeline,
        reason + message,
        replay.phase() == Replay.Phase.FAILED ? "Warning" : "Normal",
        reason,
        message);
  }

  /** The operator has created a topic that the pipeline reads but does not write. */
  public void inputCreated(HamstringPipeline pipeline, String topic) {
    record(
        pipeline,
        "created " + topic,
        "Normal",
        "InputTopicCreated",
        Runbook.pointTo(
            TOPIC_EVENTS,
            ("the input topic %s did not exist, so the operator created it, and it is empty; if its"
                    + " name is wrong, correct inputs.topics")
                .formatted(topic)));
  }

  public void topicWarning(HamstringPipeline pipeline, String reason, String message) {
    warn(pipeline, message, reason, "%s", Runbook.pointTo(TOPIC_EVENTS, message));
  }

  /** The operator has written expired offsets back. */
  public void offsetsRestored(HamstringPipeline pipeline, String stage, int partitions) {
    var message =
        ("stage %s: its offsets in %d partitions expired while it had no workers, and the operator"
                + " has restored them. To reprocess the input instead, add a fromBeginning request")
            .formatted(stage, partitions);
    record(
        pipeline,
        message + clock.instant(),
        "Normal",
        "OffsetsRestored",
        Runbook.pointTo(TOPIC_EVENTS, message));
  }

  public void crdOutdated(HamstringPipeline pipeline, String message) {
    warn(pipeline, message, "CrdOutdated", "%s", message);
  }

  void statusRejected(HamstringPipeline pipeline, String error) {
    warn(
        pipeline,
        error,
        "StatusRejected",
        Runbook.pointTo(
            "HamstringStatusWritesFail",
            "the API server rejects the status of this pipeline (%s); apply the CRD of the"
                + " operator's release. If it is current, correct the fields that the error lists"),
        error);
  }

  /** Records a warning. If one with this id exists, its count rises. */
  private void warn(
      HamstringPipeline pipeline, String id, String reason, String message, Object... values) {
    var event = eventOf(pipeline, id, "Warning", reason, message.formatted(values));
    if (!create(event)) {
      countAgain(event);
    }
    log(event);
  }

  /**
   * Records something that happens only once.
   *
   * @param id identifies the change, so that a repeated attempt creates no second Event
   */
  private void record(
      HamstringPipeline pipeline, String id, String type, String reason, String message) {
    var event = eventOf(pipeline, id, type, reason, message);
    if (create(event)) {
      log(event);
    }
  }

  private Event eventOf(
      HamstringPipeline pipeline, String id, String type, String reason, String message) {
    var metadata = pipeline.getMetadata();
    var at = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    return new EventBuilder()
        .withNewMetadata()
        .withName(
            metadata.getName() + "." + Integer.toHexString((metadata.getUid() + id).hashCode()))
        .withNamespace(metadata.getNamespace())
        .endMetadata()
        .withInvolvedObject(
            new ObjectReferenceBuilder()
                .withApiVersion(pipeline.getApiVersion())
                .withKind(pipeline.getKind())
                .withNamespace(metadata.getNamespace())
                .withName(metadata.getName())
                .withUid(metadata.getUid())
                .withResourceVersion(metadata.getResourceVersion())
                .build())
        .withType(type)
        .withReason(reason)
        .withMessage(shortened(PrintableText.of(UrlPasswords.hide(message))))
        .withFirstTimestamp(at)
        .withLastTimestamp(at)
        .withCount(1)
        .withReportingComponent(ResourceApplier.FIELD_MANAGER)
        .withReportingInstance(ResourceApplier.FIELD_MANAGER)
        .withNewSource(ResourceApplier.FIELD_MANAGER, null)
        .build();
  }

  private static String shortened(String message) {
    if (message.length() <= MAX_MESSAGE) {
      return message;
    }
    var end = " ... " + message.substring(message.length() - KEPT_END);
    return message.substring(0, MAX_MESSAGE - end.length()) + end;
  }

  /** Whether the Event is new. Other failures are only logged. */
  private boolean create(Event event) {
    try {
      client.v1().events().resource(event).create();
    } catch (KubernetesClientException refused) {
      if (refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return false;
      }
      if (refused.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        LOG.warn("cannot create the Event: {}", refused.getMessage());
      } else {
        LOG.atDebug().setCause(refused).log("cannot create the Event");
      }
    }
    return true;
  }

  /** The first patch also returns the count, because the operator's role cannot read Events. */
  private void countAgain(Event event) {
    try {
      var stored = patch(event, "lastTimestamp", event.getLastTimestamp());
      patch(event, "count", Objects.requireNonNullElse(stored.getCount(), 1) + 1);
    } catch (KubernetesClientException refused) {
      LOG.atDebug().setCause(refused).log("cannot update the Event");
    }
  }

  private Event patch(Event event, String field, Object value) {
    return client
        .v1()
        .events()
        .resource(event)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(Map.of(field, value)));
  }

  private static void log(Event event) {
    LOG.atInfo()
        .addKeyValue("namespace", event.getInvolvedObject().getNamespace())
        .addKeyValue("pipeline", event.getInvolvedObject().getName())
        .addKeyValue("reason", event.getReason())
        .log(event.getMessage());
  }
}
