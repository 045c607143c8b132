package io.hamstring.operator.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.RequiredMapping;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the API server may store a pipeline, in the format {@code admission.k8s.io/v1}.
 * It uses the operator's own validation, and rejects pipelines that use the consumer groups, topics
 * or names of another one. Pipelines that are being deleted, and changes that do not touch the
 * spec, are always allowed.
 */
public final class AdmissionReviewHandler {

  /** The API server truncates longer warnings. */
  private static final int MAX_WARNING_LENGTH = 256;

  private final Candidates stored;
  private final PipelinePolicy policy;

  /** Finds the stored pipelines that may have exclusive names, each with the spec that counts. */
  @FunctionalInterface
  public interface Candidates {
    Stream<HamstringPipeline> thatMayUse(Set<String> names);
  }

  public AdmissionReviewHandler(Candidates stored, PipelinePolicy policy) {
    this.stored = stored;
    this.policy = policy;
  }

  /**
   * @throws IllegalArgumentException if the request is not a valid AdmissionReview
   */
  public JsonNode review(JsonNode review) {
    var request = review.path("request");
    var uid = request.path("uid").asText();
    if (!review.path("kind").asText().equals("AdmissionReview") || uid.isEmpty()) {
      throw new IllegalArgumentException("the request is not an AdmissionReview with request.uid");
    }
    var answer = Mappers.JSON.createObjectNode();
    answer.put("apiVersion", review.path("apiVersion").asText()).put("kind", "AdmissionReview");
    var response = answer.putObject("response").put("uid", uid).put("allowed", true);
    switch (request.path("operation").asText()) {
      case "CREATE" -> validate(pipeline(request, "object"), Set.of(), response);
      case "UPDATE" -> {
        var before = pipeline(request, "oldObject");
        var now = pipeline(request, "object");
        if (!now.isMarkedForDeletion() && !specOf(before).equals(specOf(now))) {
          // An existing conflict must not block a change that resolves it.
          validate(now, claimsIn(SpecResolver.resolve(before)), response);
        } else if (!annotationsOf(before).equals(annotationsOf(now))) {
          warn(annotationsOf(now).warnings(SpecResolver.resolve(now).pipeline()), response);
        }
      }
      default -> {}
    }
    return answer;
  }

  private static HamstringPipeline pipeline(JsonNode request, String field) {
    if (!(request.path(field) instanceof ObjectNode object)) {
      throw new IllegalArgumentException("request." + field + " is not an object");
    }
    var pipeline =
        Mappers.JSON.convertValue(object.deepCopy().without("status"), HamstringPipeline.class);
    if (pipeline.getMetadata() == null) {
      throw new IllegalArgumentException("request." + field + " is not a HamstringPipeline");
    }
    // For new objects the API server may send namespace and name only next to the object.
    if (pipeline.getMetadata().getNamespace() == null) {
      pipeline.getMetadata().setNamespace(request.path("namespace").asText("default"));
    }
    if (pipeline.getMetadata().getName() == null) {
      pipeline.getMetadata().setName(request.path("name").asText("unnamed"));
    }
    return pipeline;
  }

  private static JsonNode specOf(HamstringPipeline pipeline) {
    return pipeline.getSpec() == null
        ? Mappers.JSON.getNodeFactory().missingNode()
        : pipeline.getSpec().toJson();
  }

  private void validate(HamstringPipeline pipeline, Set<String> alreadyUsed, ObjectNode response) {
    var specResolution = policy.check(RequiredMapping.check(SpecResolver.resolve(pipeline)));
    var claims = claimsIn(specResolution);
    claims.removeAll(alreadyUsed);
    var rejection =
        specResolution.pipeline().isEmpty()
            ? specResolution.message()
            : conflicts(pipeline, claims);
    if (!rejection.isEmpty()) {
      response
          .put("allowed", false)
          .putObject("status")
          .put("code", 422)
          .put("reason", "Invalid")
          .put("message", rejection);
    }
    warn(specResolution.specWarnings(), response);
  }

  private static PipelineAnnotations annotationsOf(HamstringPipeline pipeline) {
    return PipelineAnnotations.of(pipeline.getMetadata().getAnnotations());
  }

  private static void warn(List<SpecProblem> warnings, ObjectNode response) {
    for (var problem : warnings) {
      var warning = problem.message();
      response
          .withArray("warnings")
          .add(
              warning.length() <= MAX_WARNING_LENGTH
                  ? warning
                  : warning.substring(0, MAX_WARNING_LENGTH - 1) + "…");
    }
  }

  /** Names no other pipeline, because the webhook cannot know who calls it. */
  private String conflicts(HamstringPipeline pipeline, SortedSet<String> claims) {
    var conflicts =
        stored
            .thatMayUse(claims)
            .filter(other -> !nameOf(other).equals(nameOf(pipeline)))
            .flatMap(other -> claimsIn(SpecResolver.resolve(other)).stream())
            .filter(claims::contains)
            .collect(Collectors.toCollection(TreeSet::new));
    return conflicts.isEmpty()
        ? ""
        : conflicts.stream()
                .map(claim -> claim + " is already used by another pipeline; ")
                .collect(Collectors.joining())
            + ExclusiveResources.remedy(conflicts);
  }

  private static SortedSet<String> claimsIn(SpecResolution specResolution) {
    return specResolution.pipeline().map(ExclusiveResources::of).orElseGet(TreeSet::new);
  }

  private static String nameOf(HamstringPipeline pipeline) {
    return pipeline.getMetadata().getNamespace() + "/" + pipeline.getMetadata().getName();
  }
}
