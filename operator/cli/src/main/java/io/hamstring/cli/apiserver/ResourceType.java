package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A kind of object that the API server serves.
 *
 * @param group API group, empty for the core group
 * @param version the only version that is served
 * @param plural name in request paths
 * @param shortNames short names in kubectl commands
 * @param subresources such as {@code status} and {@code scale}
 * @param columns columns of {@code kubectl get} besides name and age
 * @param schema the OpenAPI schema of a custom resource; a missing node for built-in kinds
 */
record ResourceType(
    String group,
    String version,
    String plural,
    String kind,
    boolean namespaced,
    List<String> shortNames,
    Set<String> subresources,
    List<Column> columns,
    JsonNode schema) {

  static final String STATUS = "status";
  static final String SCALE = "scale";

  /** The {@link #id()} of two kinds. */
  static final String NAMESPACES = "namespaces";

  static final String CRDS = "customresourcedefinitions.apiextensions.k8s.io";

  /**
   * A column of {@code kubectl get}.
   *
   * @param type {@code string}, {@code integer} or {@code date}
   * @param priority 0 for columns that are always shown; others are shown only in wide output
   */
  record Column(String name, String type, String jsonPath, int priority) {}

  /** Returns the kinds of {@code kinds.yaml} by id. Several threads may use and change the map. */
  static Map<String, ResourceType> builtIn() {
    try (var kinds = ResourceType.class.getResourceAsStream("kinds.yaml")) {
      var types = new ConcurrentSkipListMap<String, ResourceType>();
      Json.read(kinds.readAllBytes()).forEach(kind -> of(kind).addTo(types));
      return types;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the built-in kinds", e);
    }
  }

  void addTo(Map<String, ResourceType> types) {
    types.put(id(), this);
  }

  /** Returns the kind that the spec of a CRD with a single version defines. */
  static ResourceType of(JsonNode spec) {
    var version = spec.at("/versions/0");
    return new ResourceType(
        spec.path("group").asText(),
        version.path("name").asText(),
        spec.at("/names/plural").asText(),
        spec.at("/names/kind").asText(),
        spec.path("scope").asText().equals("Namespaced"),
        spec.at("/names/shortNames").valueStream().map(JsonNode::asText).toList(),
        Set.copyOf(Json.names(version.path("subresources"))),
        version.path("additionalPrinterColumns").valueStream().map(ResourceType::column).toList(),
        version.at("/schema/openAPIV3Schema"));
  }

  private static Column column(JsonNode definition) {
    return new Column(
        definition.path("name").asText(),
        definition.path("type").asText(),
        definition.path("jsonPath").asText(),
        definition.path("priority").asInt());
  }

  /** Returns the kind's key in the store, such as {@code deployments.apps}. */
  String id() {
    return group.isEmpty() ? plural : plural + "." + group;
  }

  String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }

  /** Whether the status is a subresource, so that other writes ignore it. */
  boolean hasStatus() {
    return subresources.contains(STATUS);
  }
}
