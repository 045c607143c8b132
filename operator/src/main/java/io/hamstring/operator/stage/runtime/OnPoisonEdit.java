package io.hamstring.operator.stage.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.spec.Mappers;

/** Detects a version that differs from the proven one only in {@code onPoison}. */
final class OnPoisonEdit {

  private OnPoisonEdit() {}

  /** Compares two pod templates and the contents of their configuration files. */
  static boolean isOnlyChange(
      PodTemplateSpec proven, String provenConfig, PodTemplateSpec wanted, String wantedConfig) {
    try {
      return withoutOnPoison(provenConfig).equals(withoutOnPoison(wantedConfig))
          && PodTemplates.differOnlyInConfig(proven, wanted);
    } catch (JsonProcessingException unreadable) {
      return false;
    }
  }

  private static JsonNode withoutOnPoison(String config) throws JsonProcessingException {
    var document = Mappers.YAML.readTree(config);
    if (document.at("/pipeline/stage") instanceof ObjectNode stage) {
      stage.remove("on_poison");
    }
    return document;
  }
}
