package io.hamstring.operator.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The spec with which the workers of a pipeline run. It is stored in {@code status.memory}, because
 * an edit overwrites {@code spec} even if the edit cannot be applied.
 *
 * @param uid the pipeline's UID, so that a status restored from a backup into another resource is
 *     ignored
 * @param spec JSON, compressed with gzip and encoded with Base64
 * @param usedConfirmations the entries of {@code hamstring.io/new-group} that confirm no further
 *     edit. Null in a status of 0.8.0 or earlier, for which {@link #in} supplies all entries.
 */
public record AppliedSpec(
    String uid, long generation, String spec, List<String> usedConfirmations) {

  /**
   * The limit for the decompressed spec, which is more than the API server accepts for a whole
   * object.
   */
  private static final int MAX_BYTES = 4 << 20;

  private static final ObjectMapper MAPPER = Mappers.acrossReleases().build();
  private static final String REFUSED = "UsedByAnotherPipeline";
  private static final Set<String> NOT_APPLIED = Set.of(REFUSED, "SpecInvalid");

  public AppliedSpec {
    Objects.requireNonNull(spec, "spec");
  }

  /** The current spec of a pipeline, which has used all confirmations. */
  public static AppliedSpec of(HamstringPipeline resource) {
    return of(resource, confirmationsIn(resource));
  }

  /** The current spec of a pipeline. */
  public static AppliedSpec of(HamstringPipeline resource, List<String> usedConfirmations) {
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(Mappers.JSON.writeValueAsBytes(resource.getSpec()));
    } catch (IOException impossible) {
      throw new UncheckedIOException("a spec can always be written to memory", impossible);
    }
    return new AppliedSpec(
        resource.getMetadata().getUid(),
        generationOf(resource),
        Base64.getEncoder().encodeToString(bytes.toByteArray()),
        usedConfirmations);
  }

  private static List<String> confirmationsIn(HamstringPipeline resource) {
    var annotations = PipelineAnnotations.of(resource.getMetadata().getAnnotations());
    return NewGroupEntries.of(annotations, List.of()).entries();
  }

  /**
   * Whether the pipeline has not been edited since this spec was applied. The method compares
   * generations and not contents, because the API server adds the defaults of a new CRD to an
   * unedited spec.
   */
  public boolean isCurrentIn(HamstringPipeline resource) {
    return Objects.equals(uid, resource.getMetadata().getUid())
        && generation == generationOf(resource);
  }

  /** The last applied spec according to the stored status; empty if none was applied. */
  public static Optional<AppliedSpec> in(HamstringPipeline resource) {
    return stored(resource)
        .or(() -> isCurrentSpecRunning(resource) ? Optional.of(of(resource)) : Optional.empty());
  }

  /** Whether the status contains an applied spec, even one that belongs to another resource. */
  public static boolean isStoredIn(HamstringPipelineStatus status) {
    return appliedIn(status).isPresent();
  }

  /**
   * Reads the applied spec from {@code status.memory}. The other fields are not deserialized, so an
   * unknown symptom that a later release stored there cannot cause a failure.
   */
  public static Optional<AppliedSpec> appliedIn(HamstringPipelineStatus status) {
    if (status == null || status.memory == null) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(
          MAPPER.treeToValue(MAPPER.readTree(status.memory).get("applied"), AppliedSpec.class));
    } catch (JsonProcessingException notOurs) {
      return Optional.empty();
    }
  }

  private static Optional<AppliedSpec> stored(HamstringPipeline resource) {
    return appliedIn(resource.getStatus())
        .filter(applied -> Objects.equals(applied.uid, resource.getMetadata().getUid()))
        .map(
            applied ->
                applied.usedConfirmations != null
                    ? applied
                    : new AppliedSpec(
                        applied.uid, applied.generation, applied.spec, confirmationsIn(resource)));
  }

  /**
   * Whether the workers run the spec that {@code resource} contains now. This is inferred from the
   * status, for pipelines last reconciled by an earlier release, which did not store the applied
   * spec.
   */
  private static boolean isCurrentSpecRunning(HamstringPipeline resource) {
    var status = resource.getStatus();
    return status != null
        && status.stages != null
        && Objects.equals(status.observedGeneration, generationOf(resource))
        && status.stages.stream()
            .anyMatch(stage -> stage.readyReplicas != null && stage.readyReplicas > 0)
        && reasonsOf(resource).noneMatch(NOT_APPLIED::contains)
        && !isStoredIn(status);
  }

  /**
   * Returns the pipeline with the spec that determines which consumer groups and intermediate
   * topics it owns. That is the last applied spec or, if none is stored, the resource's own spec.
   *
   * @return empty if the stored spec is unreadable. Also empty if none is stored and the resource's
   *     own spec was refused for using another pipeline's groups or topics.
   */
  public static Optional<HamstringPipeline> withEffectiveSpec(HamstringPipeline resource) {
    var applied = stored(resource);
    if (applied.isPresent()) {
      return applied.get().restoreIn(resource);
    }
    return reasonsOf(resource).anyMatch(REFUSED::equals) ? Optional.empty() : Optional.of(resource);
  }

  /** The pipeline as it was when this spec was applied; empty if the spec is unreadable. */
  public Optional<HamstringPipeline> restoreIn(HamstringPipeline resource) {
    var metadata = resource.getMetadata();
    var restored = new HamstringPipeline();
    restored.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(metadata.getNamespace())
            .withName(metadata.getName())
            .withUid(uid)
            .withGeneration(generation)
            .build());
    try {
      restored.setSpec(generation == generationOf(resource) ? resource.getSpec() : decoded());
      return Optional.of(restored);
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private HamstringPipelineSpec decoded() throws IOException {
    try (var gzip =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(spec)))) {
      return Mappers.JSON.readValue(gzip.readNBytes(MAX_BYTES), HamstringPipelineSpec.class);
    }
  }

  private static long generationOf(HamstringPipeline resource) {
    return Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
  }

  /** The reasons of all conditions in the status. */
  public static Stream<String> reasonsOf(HamstringPipeline resource) {
    return Optional.ofNullable(resource.getStatus()).map(status -> status.conditions).stream()
        .flatMap(List::stream)
        .map(condition -> condition.reason)
        .filter(Objects::nonNull);
  }
}
