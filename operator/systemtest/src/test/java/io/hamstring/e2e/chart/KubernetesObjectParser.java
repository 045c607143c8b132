package io.hamstring.e2e.chart;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses objects with the client library's model and rejects unknown fields. The model has no kinds
 * of the Prometheus operator, so their fields are listed here.
 */
final class KubernetesObjectParser {

  private static final Map<String, Class<? extends HasMetadata>> TYPES =
      Stream.<Class<? extends HasMetadata>>of(
              ClusterRole.class,
              ClusterRoleBinding.class,
              ConfigMap.class,
              CustomResourceDefinition.class,
              Deployment.class,
              NetworkPolicy.class,
              Pod.class,
              PodDisruptionBudget.class,
              Role.class,
              RoleBinding.class,
              Service.class,
              ServiceAccount.class,
              ValidatingWebhookConfiguration.class)
          .collect(Collectors.toMap(KubernetesObjectParser::key, Function.identity()));

  private static final String MONITORING = "monitoring.coreos.com/v1 ";

  private static final Map<String, Set<String>> FIELDS =
      Map.of(
          MONITORING + "PrometheusRule",
          Set.of(
              "groups", "name", "rules", "alert", "record", "expr", "for", "labels", "annotations"),
          MONITORING + "ServiceMonitor",
          Set.of(
              "selector",
              "matchLabels",
              "endpoints",
              "port",
              "path",
              "interval",
              "honorLabels",
              "metricRelabelings",
              "regex",
              "action"),
          MONITORING + "PodMonitor",
          Set.of(
              "selector",
              "matchLabels",
              "namespaceSelector",
              "matchNames",
              "any",
              "podMetricsEndpoints",
              "port",
              "path",
              "interval",
              "honorLabels",
              "relabelings",
              "metricRelabelings",
              "sourceLabels",
              "targetLabel",
              "regex",
              "action"));

  private static final Set<String> MAPS = Set.of("matchLabels", "labels", "annotations");

  private static final ObjectMapper STRICT = parse();

  private KubernetesObjectParser() {}

  /**
   * Rejects numbers in place of strings and vice versa, like an API server. Charts often confuse
   * them.
   */
  private static ObjectMapper parse() {
    var mapper =
        JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .annotationIntrospector(new KnownFieldsIntrospector())
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();
    for (var scalar :
        List.of(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean)) {
      mapper.coercionConfigFor(LogicalType.Textual).setCoercion(scalar, CoercionAction.Fail);
    }
    return mapper;
  }

  /**
   * Parses an object.
   *
   * @throws AssertionError if the kind or a field is unknown
   */
  static HasMetadata parse(ObjectNode object) {
    var key = object.path("apiVersion").asText() + " " + object.path("kind").asText();
    if (FIELDS.containsKey(key)) {
      checkFields(object.path("spec"), FIELDS.get(key));
      return STRICT.convertValue(
          object.deepCopy().without("spec"), GenericKubernetesResource.class);
    }
    if (!TYPES.containsKey(key)) {
      throw new AssertionError("unknown kind " + key);
    }
    try {
      return STRICT.treeToValue(object, TYPES.get(key));
    } catch (JsonProcessingException misshapen) {
      throw new AssertionError(
          key + " " + object.at("/metadata/name").asText() + ": " + misshapen.getMessage(),
          misshapen);
    }
  }

  private static void checkFields(JsonNode node, Set<String> known) {
    node.forEach(item -> checkFields(node.isArray() ? item : MissingNode.getInstance(), known));
    for (var field : node.properties()) {
      if (!known.contains(field.getKey())) {
        throw new AssertionError("unknown field " + field.getKey());
      }
      if (!MAPS.contains(field.getKey())) {
        checkFields(field.getValue(), known);
      }
    }
  }

  private static String key(Class<? extends HasMetadata> type) {
    return HasMetadata.getApiVersion(type) + " " + HasMetadata.getKind(type);
  }

  /** Makes unknown fields an error. The model would keep them. */
  private static final class KnownFieldsIntrospector extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasAnySetter(Annotated annotated) {
      return Boolean.FALSE;
    }
  }
}
