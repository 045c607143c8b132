package io.hamstring.operator.spec;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.hamstring.contract.names.WorkerPodConstants;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names of labels, volumes, paths and variables in a worker's pod that the operator sets and users
 * cannot override.
 */
public final class ReservedPodNames {

  /** Annotation of pods and templates: hash of the template, which tells new pods from old ones. */
  public static final String TEMPLATE_HASH = "hamstring.io/template";

  /** Annotation: changes with the referenced Secret keys and so restarts the pods. */
  public static final String SECRETS_HASH = "hamstring.io/secrets-hash";

  /** Annotation of pods: the dead letters that their workers process again. */
  public static final String DEAD_LETTERS = "hamstring.io/dead-letters";

  public static final String NAME = "app.kubernetes.io/name";

  /** Label: the pipeline. */
  public static final String INSTANCE = "app.kubernetes.io/instance";

  /** Label: the stage. */
  public static final String COMPONENT = "app.kubernetes.io/component";

  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  /** The value of {@link #NAME}. */
  public static final String WORKER = "hamstring-worker";

  /** The value of {@link #MANAGED_BY}. */
  public static final String OPERATOR = "hamstring-operator";

  static final Set<String> LABELS = Set.of(NAME, INSTANCE, COMPONENT, MANAGED_BY);
  static final Set<String> VOLUMES =
      Set.of(
          "config",
          "kafka-secrets",
          "role-token",
          "state",
          "tmp",
          "sidecar-tmp",
          "hamstring-rollout");
  static final Set<String> PATHS =
      Set.of(
          WorkerPodConstants.CONFIG_DIR,
          WorkerPodConstants.SECRETS_PATH,
          WorkerPodConstants.ROLE_PATH,
          WorkerPodConstants.ROLLOUT_PATH,
          WorkerPodConstants.STATE_PATH,
          "/tmp");
  static final Set<String> VARIABLES =
      Set.of(
          WorkerPodConstants.CONFIG,
          WorkerPodConstants.SECRETS_DIR,
          WorkerPodConstants.ROLE_TOKEN_FILE,
          WorkerPodConstants.TEMPLATE,
          WorkerPodConstants.DEAD_LETTERS,
          WorkerPodConstants.ROLLOUT_DIR,
          WorkerPodConstants.STATE_DIR,
          WorkerPodConstants.TERMINATION_LOG,
          WorkerPodConstants.POD_NAME,
          WorkerPodConstants.POD_NAMESPACE,
          WorkerPodConstants.POD_IP,
          WorkerPodConstants.HTTP_PORT);

  /** The volume with the worker's configuration. */
  public static final String CONFIG_VOLUME = "config";

  /** The volume with the entries of Secrets that the operator mounts. */
  public static final String SECRETS_VOLUME = "kafka-secrets";

  private ReservedPodNames() {}

  /** The names of the ConfigMaps that a pod mounts as volumes. */
  public static Stream<String> configMapsOf(PodSpec pod) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getConfigMap() != null)
        .map(volume -> volume.getConfigMap().getName());
  }

  /** The name of the ConfigMap with the configuration of a pod's worker. */
  public static Optional<String> configOf(PodSpec pod) {
    return pod.getVolumes().stream()
        .filter(volume -> volume.getName().equals(CONFIG_VOLUME) && volume.getConfigMap() != null)
        .map(volume -> volume.getConfigMap().getName())
        .findFirst();
  }

  /** The template hash in the annotations of an object; empty if there is none. */
  public static String templateOf(ObjectMeta metadata) {
    return metadata == null || metadata.getAnnotations() == null
        ? ""
        : metadata.getAnnotations().getOrDefault(TEMPLATE_HASH, "");
  }
}
