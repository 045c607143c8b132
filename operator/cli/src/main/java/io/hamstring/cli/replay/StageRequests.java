package io.hamstring.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.replay.ReplayStatuses;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.spec.RequiredMapping;
import io.hamstring.operator.spec.SpecResolver;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A stage's replay requests, from one snapshot of the pipeline's spec and status. */
record StageRequests(HamstringPipeline resource, String stage) {

  /** A request as an entry of {@code spec.replays}. */
  static JsonNode entryOf(ReplayRequest request) {
    var entry =
        JsonNodeFactory.instance
            .objectNode()
            .put("stage", request.stage())
            .put("id", request.id())
            .put("action", request.action().id());
    if (request.time() != null) {
      entry.put("time", request.time().toString());
    }
    for (var position : request.offsets()) {
      entry
          .withArrayProperty("offsets")
          .addObject()
          .put("topic", position.topic())
          .put("partition", position.partition())
          .put("offset", position.offset());
    }
    for (var timer : request.timers()) {
      entry
          .withArrayProperty("timers")
          .addObject()
          .put("topic", timer.topic())
          .put("partition", timer.partition())
          .put("id", timer.id());
    }
    return request.isDryRun() ? entry.put("dryRun", true) : entry;
  }

  /** The stage's entry in the spec; a missing node if it has none. */
  JsonNode entry() {
    return entries()
        .filter(this::isOfStage)
        .findFirst()
        .orElse(JsonNodeFactory.instance.missingNode());
  }

  /** The ID of the stage's entry in the spec, or an empty string. */
  String requestedId() {
    return entry().path("id").asText();
  }

  boolean asksFor(ReplayRequest request) {
    return requestedId().equals(request.id());
  }

  /**
   * A copy of {@code spec.replays} with the stage's entry replaced. Other entries are unchanged,
   * including any fields added by a later release.
   */
  ArrayNode listWith(JsonNode entry) {
    var all =
        entry().isMissingNode()
            ? Stream.concat(entries(), Stream.of(entry))
            : entries().map(existing -> isOfStage(existing) ? entry : existing);
    return JsonNodeFactory.instance
        .arrayNode()
        .addAll(all.filter(existing -> !existing.isMissingNode()).toList());
  }

  /** The stage's requests in the status, the oldest first. */
  Stream<Replay> history() {
    return ReplayStatuses.in(resource.getStatus()).stream()
        .filter(replay -> replay.stage().equals(stage));
  }

  Optional<Replay> statusOf(String id) {
    return history().filter(replay -> replay.id().equals(id)).findFirst();
  }

  Optional<Replay> resultOf(String id) {
    return statusOf(id).filter(replay -> replay.phase().isFinal());
  }

  /** The ID of a running or pending request, ignoring dry runs. */
  Optional<String> unfinished() {
    if (!entry().isMissingNode()
        && !entry().path("dryRun").asBoolean()
        && resultOf(requestedId()).isEmpty()) {
      return Optional.of(requestedId());
    }
    return history()
        .filter(replay -> !replay.phase().isBeforeStart() && !replay.phase().isFinal())
        .map(Replay::id)
        .findFirst();
  }

  /**
   * Validates the spec as the operator would after this request is added. Without the admission
   * webhook, Kubernetes would store an invalid request, which would then block all other spec
   * edits.
   */
  List<String> problemsWith(ReplayRequest request) {
    var spec = (ObjectNode) resource.getSpec().toJson();
    spec.set("replays", listWith(entryOf(request)));
    var metadata = resource.getMetadata();
    var identity =
        new PipelineIdentity(metadata.getNamespace(), metadata.getName(), metadata.getUid());
    return RequiredMapping.check(SpecResolver.resolve(spec, identity)).problems();
  }

  /** Why the operator is not acting on the spec, according to the status conditions. */
  Optional<String> obstacle() {
    return Optional.ofNullable(resource.getStatus())
        .map(status -> status.conditions)
        .orElse(List.of())
        .stream()
        .filter(
            condition ->
                "SpecValid".equals(condition.type) && "False".equals(condition.status)
                    || "Paused".equals(condition.reason)
                    || "ApplyFailed".equals(condition.reason))
        .map(condition -> condition.reason + ": " + condition.message)
        .findFirst();
  }

  private Stream<JsonNode> entries() {
    return resource.getSpec().toJson().path("replays").valueStream();
  }

  private boolean isOfStage(JsonNode entry) {
    return entry.path("stage").asText().equals(stage);
  }
}
