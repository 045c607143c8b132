package io.hamstring.operator.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.api.v1alpha1.HamstringPipelineCrd;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.spec.Mappers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds fields that the CRD in the cluster lacks because it is older than the operator. The API
 * server rejects or drops unknown fields, so the operator reports them. It reads the OpenAPI
 * document that kubectl explain uses, which needs no special permission, and ignores failures.
 */
public final class CrdVersionCheck implements AutoCloseable {

  public static final String OPENAPI_PATH = "/openapi/v3/apis/hamstring.io/v1alpha1";

  private static final Logger LOG = LoggerFactory.getLogger(CrdVersionCheck.class);

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);
  private static final int MAX_FIELDS_NAMED = 5;

  private final Supplier<String> openApiDocument;
  private final TaskThread thread = new TaskThread("definition");

  private volatile List<String> missingFields = List.of();

  private CrdVersionCheck(Supplier<String> document) {
    this.openApiDocument = document;
  }

  /**
   * Checks now and then every few minutes.
   *
   * @param document reads the OpenAPI document; null if there is none
   */
  public static CrdVersionCheck start(Supplier<String> document, MeterRegistry registry) {
    var definition = new CrdVersionCheck(document);
    Gauge.builder(
            "hamstring_operator_crd_missing_fields", definition, of -> of.missingFields.size())
        .description("number of fields that the installed CRD of HamstringPipeline lacks")
        .register(registry);
    definition.check();
    definition.thread.repeat(definition::check, CHECK_INTERVAL, CHECK_INTERVAL);
    return definition;
  }

  /** The missing fields and what to do; empty if none is missing. */
  public Optional<String> problem() {
    var fields = missingFields;

    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the CustomResourceDefinition hamstringpipelines.hamstring.io is older than this"
                + " operator and lacks "
                + ReportedText.listed(fields, MAX_FIELDS_NAMED)
                + "; apply the CRD of this release: until then these fields cannot be set in a"
                + " spec, and are missing in the status");
  }

  void check() {
    try {
      var text = openApiDocument.get();
      var now = text == null ? List.<String>of() : missingFields(text);
      if (!now.equals(missingFields)) {
        missingFields = now;
        problem()
            .ifPresentOrElse(
                LOG::error,
                () ->
                    LOG.info(
                        "the CustomResourceDefinition was updated; pipelines can use all fields of this release now"));
      }
    } catch (KubernetesClientException | JsonProcessingException unreadable) {
      LOG.atDebug().setCause(unreadable).log("cannot read the installed CustomResourceDefinition");
    }
  }

  private static List<String> missingFields(String document) throws JsonProcessingException {
    var missing = new ArrayList<String>();
    for (var schema : Mappers.JSON.readTree(document).at("/components/schemas")) {
      if (isPipeline(schema)) {
        walk("spec", HamstringPipelineCrd.specSchema(), schema.at("/properties/spec"), missing);
        walk(
            "status",
            HamstringPipelineCrd.statusSchema(),
            schema.at("/properties/status"),
            missing);
      }
    }
    return missing;
  }

  private static boolean isPipeline(JsonNode schema) {
    return StreamSupport.stream(schema.path("x-kubernetes-group-version-kind").spliterator(), false)
        .anyMatch(kind -> "HamstringPipeline".equals(kind.path("kind").asText()));
  }

  private static void walk(String path, JsonNode ours, JsonNode theirs, List<String> missing) {
    for (var field : ours.path("properties").properties()) {
      var name = path + "." + field.getKey();
      var there = theirs.path("properties").path(field.getKey());
      if (there.isMissingNode()) {
        missing.add(name);
      } else {
        walk(name, field.getValue(), there, missing);
      }
    }
    for (var below : List.of("items", "additionalProperties")) {
      if (ours.path(below).isObject()) {
        walk(path + "[]", ours.path(below), theirs.path(below), missing);
      }
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
