package io.hamstring.operator.stage.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.spec.ContentHash;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.Optional;

/**
 * Separates the parts of a pod template that define a stage's version from temporary additions.
 * Each method returns a copy.
 *
 * <p>For example, a replay adds the range of dead letters to reprocess. That range is not part of
 * the version, because a replay must neither prove a version nor start a trial.
 */
final class PodTemplates {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private static final String RESTARTED_BY_KUBECTL = "kubectl.kubernetes.io/restartedAt";

  private PodTemplates() {}

  static String versionOf(PodTemplateSpec template) {
    return ReservedPodNames.templateOf(template.getMetadata());
  }

  /**
   * Returns {@code desired} with the hash that identifies its version.
   *
   * @param live the template of the stage's Deployment
   * @param outdated the proven version, if the values of its Secrets have changed
   */
  static PodTemplateSpec withVersion(
      PodTemplateSpec desired, Optional<PodTemplateSpec> live, Optional<String> outdated) {
    var lastRestart = live.flatMap(PodTemplates::lastRestartOf);
    var before = SecretsStamp.of(live.orElse(desired));
    var template = withVersion(desired, lastRestart, before.revision());
    var hasNewValues = !before.hash().equals(SecretsStamp.of(desired).hash());
    if (outdated
        .filter(version -> hasNewValues || version.equals(versionOf(template)))
        .isPresent()) {
      return withMessagePolicyOf(live, withVersion(desired, lastRestart, before.revision() + 1));
    }
    return withMessagePolicyOf(live, template);
  }

  /** A running version keeps its termination message policy, which is not worth a restart. */
  private static PodTemplateSpec withMessagePolicyOf(
      Optional<PodTemplateSpec> live, PodTemplateSpec template) {
    return live.filter(running -> versionOf(running).equals(versionOf(template)))
        .flatMap(PodTemplates::workerOf)
        .map(worker -> withMessagePolicy(template, worker.getTerminationMessagePolicy()))
        .orElse(template);
  }

  private static PodTemplateSpec withMessagePolicy(PodTemplateSpec original, String policy) {
    var template = JSON.clone(original);
    workerOf(template).ifPresent(worker -> worker.setTerminationMessagePolicy(policy));
    return template;
  }

  /**
   * The version of a template without a version annotation. The termination message policy always
   * counts as {@code File}, as in the versions that earlier releases have stored.
   */
  private static String hashOf(PodTemplateSpec template) {
    return ContentHash.of(toTree(withMessagePolicy(template, "File")));
  }

  /**
   * Annotates the template with the last restart request, the {@link SecretsStamp} revision and the
   * version hash. The restart request is kept after a user removes the pipeline's restart
   * annotation, because dropping it would restart the pods again.
   */
  private static PodTemplateSpec withVersion(
      PodTemplateSpec desired, Optional<String> lastRestart, int revision) {
    var template = JSON.clone(desired);
    var annotations = template.getMetadata().getAnnotations();
    lastRestart.ifPresent(token -> annotations.putIfAbsent(PipelineAnnotations.RESTARTED, token));
    if (revision > 0) {
      annotations.put(
          ReservedPodNames.SECRETS_HASH,
          new SecretsStamp(SecretsStamp.of(desired).hash(), revision).encoded());
    }
    annotations.put(ReservedPodNames.TEMPLATE_HASH, hashOf(template));
    return template;
  }

  /**
   * Returns the proven template as a new version with the Secret values that {@code secretsHash}
   * identifies. The new version hash is derived from the old one, and not from the template's
   * content. Defaults that the API server has added to the template therefore do not affect it.
   */
  static PodTemplateSpec renewed(PodTemplateSpec proven, String secretsHash) {
    var template = JSON.clone(proven);
    var stamp = new SecretsStamp(secretsHash, SecretsStamp.of(proven).revision() + 1).encoded();
    var annotations = template.getMetadata().getAnnotations();
    annotations.put(ReservedPodNames.SECRETS_HASH, stamp);
    annotations.put(
        ReservedPodNames.TEMPLATE_HASH, ContentHash.of(versionOf(proven) + "/" + stamp));
    return template;
  }

  /**
   * Whether {@code wanted} differs from {@code proven} only in the worker's configuration file.
   * Hashes are compared instead of templates, because the API server adds defaults to a stored
   * template.
   */
  static boolean differOnlyInConfig(PodTemplateSpec proven, PodTemplateSpec wanted) {
    var template = JSON.clone(wanted);
    var annotations = template.getMetadata().getAnnotations();
    annotations.remove(ReservedPodNames.TEMPLATE_HASH);
    annotations.put(
        DesiredResources.CONFIG_HASH,
        proven.getMetadata().getAnnotations().get(DesiredResources.CONFIG_HASH));
    var configMap = ReservedPodNames.configOf(proven.getSpec()).orElse("");
    template.getSpec().getVolumes().stream()
        .filter(volume -> volume.getName().equals(ReservedPodNames.CONFIG_VOLUME))
        .forEach(volume -> volume.getConfigMap().setName(configMap));
    return hashOf(template).equals(versionOf(proven));
  }

  private static Optional<String> lastRestartOf(PodTemplateSpec template) {
    return Optional.ofNullable(
        template.getMetadata().getAnnotations().get(PipelineAnnotations.RESTARTED));
  }

  /** Returns a template of the same version whose workers also process these dead letters. */
  static PodTemplateSpec withDeadLetters(PodTemplateSpec version, DeadLetterRange range) {
    var template = JSON.clone(version);
    template.getMetadata().getAnnotations().put(ReservedPodNames.DEAD_LETTERS, range.encoded());
    workerOf(template)
        .ifPresent(
            worker ->
                worker
                    .getEnv()
                    .add(new EnvVar(WorkerPodConstants.DEAD_LETTERS, range.encoded(), null)));
    return template;
  }

  /** Returns a live template without the additions of a replay or of Kubernetes. */
  static PodTemplateSpec versionOnly(PodTemplateSpec live) {
    var template = JSON.clone(live);
    template.getMetadata().getLabels().remove("pod-template-hash");
    template.getMetadata().getAnnotations().remove(RESTARTED_BY_KUBECTL);
    template.getMetadata().getAnnotations().remove(ReservedPodNames.DEAD_LETTERS);
    workerOf(template)
        .ifPresent(
            worker ->
                worker
                    .getEnv()
                    .removeIf(
                        variable -> variable.getName().equals(WorkerPodConstants.DEAD_LETTERS)));
    return template;
  }

  private static Optional<Container> workerOf(PodTemplateSpec template) {
    return template.getSpec().getContainers().stream()
        .filter(container -> container.getName().equals(WorkerPodConstants.CONTAINER))
        .findFirst();
  }

  static String toJson(PodTemplateSpec template) {
    return JSON.asJson(template);
  }

  static PodTemplateSpec fromJson(String text) {
    return JSON.unmarshal(text, PodTemplateSpec.class);
  }

  static JsonNode toTree(PodTemplateSpec template) {
    return JSON.convertValue(template, JsonNode.class);
  }
}
