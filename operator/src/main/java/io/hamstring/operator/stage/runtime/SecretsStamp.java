package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.regex.Pattern;

/**
 * Identifies the Secret values of a pod template. Values that are changed back get a new revision,
 * and therefore a new version, because a pod may have started with the values in between.
 *
 * @param hash the hash of the values; empty if there are none
 */
record SecretsStamp(String hash, int revision) {

  private static final Pattern REVISED = Pattern.compile("(.*)-(\\d{1,9})");

  static SecretsStamp of(PodTemplateSpec template) {
    var text =
        template.getMetadata().getAnnotations().getOrDefault(ReservedPodNames.SECRETS_HASH, "");
    var revised = REVISED.matcher(text);
    return revised.matches()
        ? new SecretsStamp(revised.group(1), Integer.parseInt(revised.group(2)))
        : new SecretsStamp(text, 0);
  }

  String encoded() {
    return revision == 0 ? hash : hash + "-" + revision;
  }
}
