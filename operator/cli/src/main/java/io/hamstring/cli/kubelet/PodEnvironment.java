package io.hamstring.cli.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.broker.ServerProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves what the containers of a pod get from ConfigMaps, Secrets and the pod itself:
 * environment variables and the content of volumes.
 *
 * @param pod the pod as JSON, with its IP address
 * @param sidecarPort a free port. In a cluster, each pod has its own loopback address. Here, all
 *     pods share one, so each sidecar gets a port of its own
 */
record PodEnvironment(JsonNode pod, KubernetesClient client, int sidecarPort) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");
  private static final Pattern LABEL_OR_ANNOTATION =
      Pattern.compile("metadata\\.(labels|annotations)\\['(.+)'\\]");

  static PodEnvironment of(Pod pod, String podIp, KubernetesClient client) {
    var running =
        new PodBuilder(pod).editOrNewStatus().withHostIP(podIp).withPodIP(podIp).endStatus();
    return new PodEnvironment(
        JSON.valueToTree(running.build()), client, ServerProcess.freePorts(1)[0]);
  }

  Map<String, String> of(Container container) {
    var variables = new LinkedHashMap<String, String>();
    for (var from : container.getEnvFrom()) {
      var prefix = Objects.requireNonNullElse(from.getPrefix(), "");
      entries(from).forEach((key, value) -> variables.put(prefix + key, text(value)));
    }
    for (var variable : container.getEnv()) {
      if (variable.getName().equals(WorkerPodConstants.SIDECAR_PORT_VARIABLE)) {
        variables.put(variable.getName(), Integer.toString(sidecarPort));
        continue;
      }
      var value =
          variable.getValueFrom() == null
              ? Optional.of(expandReferences(Objects.toString(variable.getValue(), ""), variables))
              : valueOf(variable.getValueFrom());
      value.ifPresent(text -> variables.put(variable.getName(), text));
    }
    if (pod.at("/spec")
        .findValuesAsText("name")
        .contains(WorkerPodConstants.SIDECAR_PORT_VARIABLE)) {
      variables.put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, Integer.toString(sidecarPort));
    }
    return variables;
  }

  /**
   * Replaces references {@code $(NAME)} to existing variables in {@code text}, and {@code $$} by
   * {@code $}, as Kubernetes does.
   */
  static String expandReferences(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    match.group(1) == null
                        ? "$"
                        : variables.getOrDefault(match.group(1), match.group())));
  }

  private Optional<String> valueOf(EnvVarSource from) {
    return from.getFieldRef() == null
        ? entries(from).values().stream().findFirst().map(PodEnvironment::text)
        : Optional.of(field(from.getFieldRef().getFieldPath()));
  }

  private String field(String path) {
    var keyed = LABEL_OR_ANNOTATION.matcher(path);
    return keyed.matches()
        ? pod.path("metadata").path(keyed.group(1)).path(keyed.group(2)).asText()
        : pod.at("/" + path.replace('.', '/')).asText();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Thrown when a container cannot start because something that it refers to does not exist. */
  static final class MissingConfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MissingConfigException(String message) {
      super(message);
    }
  }

  /**
   * Returns the entries that a volume or a variable gets from a ConfigMap or Secret.
   *
   * @param source an object with a field such as {@code configMapRef} or {@code secret}
   */
  Map<String, byte[]> entries(Object source) {
    var json = JSON.<JsonNode>valueToTree(source);
    for (var field : json.properties()) {
      if (field.getKey().matches("(configMap|secret)(Ref|KeyRef)?")) {
        return entries(field.getKey().startsWith("secret"), field.getValue());
      }
    }
    throw new MissingConfigException("the local kubelet does not support the source " + json);
  }

  private Map<String, byte[]> entries(boolean isSecret, JsonNode reference) {
    var name = reference.path(reference.has("secretName") ? "secretName" : "name").asText();
    var isOptional = reference.path("optional").asBoolean();
    var namespace = pod.at("/metadata/namespace").asText();
    HasMetadata object =
        isSecret
            ? client.secrets().inNamespace(namespace).withName(name).get()
            : client.configMaps().inNamespace(namespace).withName(name).get();
    if (object == null && !isOptional) {
      throw new MissingConfigException(
          "%s %s does not exist in namespace %s"
              .formatted(isSecret ? "Secret" : "ConfigMap", name, namespace));
    }
    var data = JSON.<JsonNode>valueToTree(object).path("data");
    var binaryData = JSON.<JsonNode>valueToTree(object).path("binaryData");
    var entries = new LinkedHashMap<String, byte[]>();
    paths(reference, data, binaryData)
        .forEach(
            (path, key) -> {
              var value = data.has(key) ? data.path(key) : binaryData.path(key);
              if (!value.isMissingNode()) {
                boolean isText = !isSecret && data.has(key);
                entries.put(
                    path,
                    isText
                        ? value.asText().getBytes(StandardCharsets.UTF_8)
                        : Base64.getDecoder().decode(value.asText()));
              } else if (!isOptional) {
                throw new MissingConfigException("key " + key + " is missing in " + name);
              }
            });
    return entries;
  }

  /** Returns the keys that {@code reference} selects, by their names in the container. */
  private static Map<String, String> paths(JsonNode reference, JsonNode data, JsonNode binaryData) {
    var paths = new LinkedHashMap<String, String>();
    for (var item : reference.path("items")) {
      paths.put(item.path("path").asText(), item.path("key").asText());
    }
    if (reference.has("key")) {
      paths.put(reference.path("key").asText(), reference.path("key").asText());
    }
    if (paths.isEmpty()) {
      data.fieldNames().forEachRemaining(key -> paths.put(key, key));
      binaryData.fieldNames().forEachRemaining(key -> paths.put(key, key));
    }
    return paths;
  }
}
