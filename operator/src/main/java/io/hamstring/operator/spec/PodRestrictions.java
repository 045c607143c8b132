package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Limits the pods that a pipeline can ask for: their images, their identity and their access to the
 * node.
 *
 * @param allowedImages images that a spec may name; an entry that ends with * is a prefix
 * @param allowedServiceAccounts each as namespace/name, or as a name for all namespaces
 */
public record PodRestrictions(
    boolean enabled, List<String> allowedImages, List<String> allowedServiceAccounts) {

  static final PodRestrictions NONE = new PodRestrictions(false, List.of(), List.of());

  private static final Set<String> VOLUME_FIELDS =
      Set.of(
          "name",
          "configMap",
          "downwardAPI",
          "emptyDir",
          "ephemeral",
          "persistentVolumeClaim",
          "projected",
          "secret");

  private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";

  public PodRestrictions {
    allowedImages = List.copyOf(Objects.requireNonNullElse(allowedImages, List.of()));
    allowedServiceAccounts =
        List.copyOf(Objects.requireNonNullElse(allowedServiceAccounts, List.of()));
  }

  void check(Pipeline pipeline, ProblemCollector problems) {
    if (!enabled) {
      return;
    }
    if (!pipeline.serviceAccountAnnotations().isEmpty()) {
      problems.add(
          "spec.serviceAccount",
          "sets annotations, which this operator does not allow",
          "set template.serviceAccountName instead, to an account that the chart value"
              + " worker.restrictions allows");
    }
    for (var stage : pipeline.stages()) {
      checkPod(
          pipeline.namespace(),
          stage.template(),
          setting -> refuse("stage " + stage.name(), setting, problems));
    }
  }

  private static void refuse(String field, String setting, ProblemCollector problems) {
    problems.add(
        field,
        "sets " + setting + ", which this operator does not allow",
        "remove it, or ask the administrator about the chart value worker.restrictions");
  }

  private void checkPod(String namespace, WorkerPodOverrides template, Consumer<String> forbidden) {
    var pod = template.pod();
    var account = pod.getServiceAccountName();
    if (account != null
        && !allowedServiceAccounts.contains(account)
        && !allowedServiceAccounts.contains(namespace + "/" + account)) {
      forbidden.accept("serviceAccountName '" + account + "'");
    }
    for (var volume : pod.getVolumes()) {
      for (var field : Mappers.JSON.valueToTree(volume).properties()) {
        if (!VOLUME_FIELDS.contains(field.getKey())) {
          forbidden.accept(field.getKey() + " in volume '" + volume.getName() + "'");
        }
      }
    }
    template.annotations().keySet().stream()
        .filter(key -> key.startsWith(APP_ARMOR))
        .sorted()
        .forEach(key -> forbidden.accept("annotation " + key));
    checkSecurity(
        "podSecurityContext", Mappers.JSON.valueToTree(pod.getSecurityContext()), forbidden);
    Stream.of(
            Stream.of(template.worker()),
            Stream.ofNullable(template.sidecar()),
            pod.getInitContainers().stream(),
            pod.getContainers().stream())
        .flatMap(Function.identity())
        .forEach(container -> checkContainer(container, forbidden));
  }

  private void checkContainer(Container container, Consumer<String> forbidden) {
    var image = container.getImage();
    if (image != null && allowedImages.stream().noneMatch(allowed -> matches(allowed, image))) {
      forbidden.accept("image '" + image + "'");
    }
    if (container.getPorts().stream()
        .anyMatch(port -> port != null && port.getHostPort() != null)) {
      forbidden.accept("a hostPort");
    }
    checkSecurity(
        "securityContext", Mappers.JSON.valueToTree(container.getSecurityContext()), forbidden);
  }

  private static boolean matches(String allowed, String image) {
    return allowed.endsWith("*")
        ? image.startsWith(allowed.substring(0, allowed.length() - 1))
        : image.equals(allowed);
  }

  private static void checkSecurity(String field, JsonNode context, Consumer<String> forbidden) {
    for (var setting : context.properties()) {
      if (!isRestricted(setting.getKey(), setting.getValue())) {
        forbidden.accept(field + "." + setting.getKey());
      }
    }
  }

  /** Whether a setting is known to comply with the "restricted" Pod Security Standard. */
  private static boolean isRestricted(String name, JsonNode value) {
    return switch (name) {
      case "fsGroup",
          "fsGroupChangePolicy",
          "readOnlyRootFilesystem",
          "runAsGroup",
          "supplementalGroups" ->
          true;
      case "runAsUser" -> value.asLong() != 0;
      case "runAsNonRoot" -> value.asBoolean();
      case "allowPrivilegeEscalation", "privileged" -> !value.asBoolean();
      case "appArmorProfile", "seccompProfile" -> !value.path("type").asText().equals("Unconfined");
      case "capabilities" ->
          value.path("add").isEmpty()
              && value
                  .path("drop")
                  .valueStream()
                  .anyMatch(capability -> capability.asText().equals("ALL"));
      default -> false;
    };
  }
}
