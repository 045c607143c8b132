package io.hamstring.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.operator.spec.KafkaAccess;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.SecretKeyReference;
import io.hamstring.operator.spec.WorkerPodOverrides;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the pod of a stage's workers, before the templates of the spec are applied.
 *
 * <p>The liveness probe has a short grace period of its own, because a frozen process ignores
 * SIGTERM.
 *
 * @param configMap name of the ConfigMap with the configuration
 * @param roleSecret name of the Secret with the role token, or null if the workers get none
 */
record WorkerPodDefaults(
    PipelineStage stage,
    KafkaAccess access,
    WorkerImage image,
    String configMap,
    String roleSecret) {

  /**
   * The user and group ID of the pod. No image defines a user with this ID. It is not 0, because
   * the "restricted" Pod Security Standard forbids running as root.
   */
  private static final long USER = 10_001;

  /** Only the pod's user and group can read the files. */
  private static final int SECRET_FILE_MODE = 0440;

  private static final String TERMINATION_LOG = "/dev/termination-log";
  private static final String ROLLOUT_VOLUME = "hamstring-rollout";

  /** The pod without its containers. */
  PodSpec pod(String serviceAccount, Duration gracePeriod) {
    Long user = image.clusterAssignsUser() ? null : USER;
    return new PodSpecBuilder()
        .withServiceAccountName(serviceAccount)
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withTerminationGracePeriodSeconds(gracePeriod.toSeconds())
        .withImagePullSecrets(image.pullSecrets().stream().map(LocalObjectReference::new).toList())
        .withNewSecurityContext()
        .withRunAsNonRoot(true)
        .withRunAsUser(user)
        .withRunAsGroup(user)
        .withFsGroup(user)
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .endSecurityContext()
        .withVolumes(volumes())
        .build();
  }

  Container worker() {
    return new ContainerBuilder()
        .withName(WorkerPodConstants.CONTAINER)
        .withImage(image.reference())
        .withImagePullPolicy(image.pullPolicy())
        .withEnv(variables())
        .addNewPort()
        .withName(WorkerPodConstants.PORT_NAME)
        .withContainerPort(WorkerPodConstants.PORT)
        .withProtocol("TCP")
        .endPort()
        .withNewResources()
        .addToRequests("cpu", new Quantity("100m"))
        .addToRequests("memory", new Quantity(WorkerPodOverrides.DEFAULT_MEMORY))
        // The JVM uses two thirds of this limit as its maximum heap. Without a limit, the
        // maximum would be two thirds of the node's memory.
        .addToLimits("memory", new Quantity(WorkerPodOverrides.DEFAULT_MEMORY))
        .endResources()
        .withNewSecurityContext()
        .withReadOnlyRootFilesystem(true)
        .endSecurityContext()
        .withTerminationMessagePath(TERMINATION_LOG)
        // The worker writes a termination message as soon as it runs, so the kubelet reports the
        // log only for a JVM that failed to start. That log cannot contain records.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        // Allows two minutes for JVM startup on a busy node.
        .withStartupProbe(probe("/livez", 2, 60))
        .withLivenessProbe(livenessProbe())
        .withReadinessProbe(probe("/readyz", 5, 2))
        .withVolumeMounts(mounts())
        .build();
  }

  /** The container with the user's processor. */
  Container sidecar() {
    var port =
        stage.settings().stage().config().get("sidecar") instanceof Map<?, ?> sidecar
            ? sidecar.get("port")
            : null;
    return new ContainerBuilder()
        .withName("processor")
        .withEnv(
            variable(
                WorkerPodConstants.SIDECAR_PORT_VARIABLE,
                Objects.toString(port, String.valueOf(WorkerPodConstants.SIDECAR_PORT))))
        .withNewSecurityContext()
        .withReadOnlyRootFilesystem(true)
        .endSecurityContext()
        // If the sidecar writes no termination message, the tail of its log explains the exit.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withVolumeMounts(mount("sidecar-tmp", "/tmp"))
        .build();
  }

  private List<EnvVar> variables() {
    var variables = new ArrayList<EnvVar>();
    variables.add(
        variable(
            WorkerPodConstants.CONFIG,
            WorkerPodConstants.CONFIG_DIR + "/" + WorkerPodConstants.CONFIG_FILE));
    variables.add(variable(WorkerPodConstants.STATE_DIR, WorkerPodConstants.STATE_PATH));
    variables.add(variable(WorkerPodConstants.TERMINATION_LOG, TERMINATION_LOG));
    variables.add(variable(WorkerPodConstants.HTTP_PORT, String.valueOf(WorkerPodConstants.PORT)));
    variables.add(fromPod(WorkerPodConstants.POD_NAME, "metadata.name"));
    variables.add(fromPod(WorkerPodConstants.POD_NAMESPACE, "metadata.namespace"));
    variables.add(fromPod(WorkerPodConstants.POD_IP, "status.podIP"));
    variables.add(
        fromPod(
            WorkerPodConstants.TEMPLATE,
            "metadata.annotations['" + ReservedPodNames.TEMPLATE_HASH + "']"));
    variables.add(variable(WorkerPodConstants.ROLLOUT_DIR, WorkerPodConstants.ROLLOUT_PATH));
    if (!secretFiles().isEmpty()) {
      variables.add(variable(WorkerPodConstants.SECRETS_DIR, WorkerPodConstants.SECRETS_PATH));
    }
    if (access.rack() != null) {
      variables.add(
          fromPod(WorkerPodConstants.CLIENT_RACK, "metadata.labels['" + access.rack() + "']"));
    }
    if (roleSecret != null) {
      variables.add(
          variable(
              WorkerPodConstants.ROLE_TOKEN_FILE,
              WorkerPodConstants.ROLE_PATH + "/" + WorkerPodConstants.ROLE_TOKEN));
    }
    return variables;
  }

  private List<Volume> volumes() {
    var volumes = new ArrayList<Volume>();
    volumes.add(
        volume(ReservedPodNames.CONFIG_VOLUME)
            .withNewConfigMap()
            .withName(configMap)
            .endConfigMap()
            .build());
    volumes.add(
        volume(ROLLOUT_VOLUME)
            .withNewConfigMap()
            .withName(stage.rolloutStateName())
            .withOptional(true)
            .endConfigMap()
            .build());
    if (!secretFiles().isEmpty()) {
      volumes.add(
          volume(ReservedPodNames.SECRETS_VOLUME)
              .withNewProjected()
              .withDefaultMode(SECRET_FILE_MODE)
              .withSources(projections())
              .endProjected()
              .build());
    }
    if (roleSecret != null) {
      // The volume is optional: without the Secret, the worker starts and joins the group without
      // waiting for the operator to assign it the active or standby role.
      volumes.add(
          volume("role-token")
              .withNewSecret()
              .withSecretName(roleSecret)
              .withDefaultMode(SECRET_FILE_MODE)
              .withOptional(true)
              .endSecret()
              .build());
    }
    volumes.add(emptyDir("state"));
    volumes.add(emptyDir("tmp"));
    if (stage.template().sidecar() != null) {
      volumes.add(emptyDir("sidecar-tmp"));
    }
    return volumes;
  }

  private List<VolumeMount> mounts() {
    var mounts = new ArrayList<VolumeMount>();
    mounts.add(readOnlyMount(ReservedPodNames.CONFIG_VOLUME, WorkerPodConstants.CONFIG_DIR));
    mounts.add(readOnlyMount(ROLLOUT_VOLUME, WorkerPodConstants.ROLLOUT_PATH));
    if (!secretFiles().isEmpty()) {
      mounts.add(readOnlyMount(ReservedPodNames.SECRETS_VOLUME, WorkerPodConstants.SECRETS_PATH));
    }
    if (roleSecret != null) {
      mounts.add(readOnlyMount("role-token", WorkerPodConstants.ROLE_PATH));
    }
    mounts.add(mount("state", WorkerPodConstants.STATE_PATH));
    mounts.add(mount("tmp", "/tmp"));
    return mounts;
  }

  private SortedMap<String, SecretKeyReference> secretFiles() {
    var files = new TreeMap<>(access.workers().files());
    files.putAll(stage.secretFiles());
    return files;
  }

  private List<VolumeProjection> projections() {
    var items = new TreeMap<SecretKeyReference.Source, List<KeyToPath>>();
    secretFiles()
        .forEach(
            (file, entry) ->
                items
                    .computeIfAbsent(entry.source(), _ -> new ArrayList<>())
                    .add(new KeyToPathBuilder().withKey(entry.key()).withPath(file).build()));
    return items.entrySet().stream()
        .map(source -> projection(source.getKey(), source.getValue()))
        .toList();
  }

  private static VolumeProjection projection(
      SecretKeyReference.Source source, List<KeyToPath> items) {
    var builder = new VolumeProjectionBuilder();
    return switch (source.kind()) {
      case SECRET ->
          builder.withNewSecret().withName(source.name()).withItems(items).endSecret().build();
      case CONFIG_MAP ->
          builder
              .withNewConfigMap()
              .withName(source.name())
              .withItems(items)
              .endConfigMap()
              .build();
    };
  }

  /**
   * The liveness probe, which fails after 25 to 30 s without a response. The kubelet then kills the
   * worker after 2 s instead of the pod's grace period, because a frozen or hung worker cannot
   * finish its batches.
   */
  private static Probe livenessProbe() {
    return probe("/livez", 5, 5).edit().withTerminationGracePeriodSeconds(2L).build();
  }

  private static Probe probe(String path, int periodSeconds, int failures) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withPort(new IntOrString(WorkerPodConstants.PORT_NAME))
        .endHttpGet()
        .withPeriodSeconds(periodSeconds)
        .withTimeoutSeconds(5)
        .withFailureThreshold(failures)
        .build();
  }

  private static EnvVar variable(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  private static EnvVar fromPod(String name, String fieldPath) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        .withFieldPath(fieldPath)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  private static VolumeBuilder volume(String name) {
    return new VolumeBuilder().withName(name);
  }

  private static Volume emptyDir(String name) {
    return volume(name).withNewEmptyDir().endEmptyDir().build();
  }

  private static VolumeMount mount(String volume, String path) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
  }

  private static VolumeMount readOnlyMount(String volume, String path) {
    return mount(volume, path).edit().withReadOnly(true).build();
  }
}
