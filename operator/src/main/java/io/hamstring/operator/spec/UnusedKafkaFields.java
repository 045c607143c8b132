package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.AuthenticationSpec;
import io.hamstring.api.v1alpha1.KafkaSpec;
import java.util.List;

/** Warns about fields of {@code spec.kafka} that another field turns off. */
record UnusedKafkaFields(ProblemCollector problems) {

  void warn(KafkaSpec kafka) {
    if (!kafka.topics.create && Boolean.TRUE.equals(kafka.topics.growExisting)) {
      problems.warn("spec.kafka.topics.growExisting", "has no effect, because create is false");
    }
    if (!kafka.topics.create && kafka.topics.config != null && !kafka.topics.config.isEmpty()) {
      problems.warn("spec.kafka.topics.config", "has no effect, because create is false");
    }
    warn("spec.kafka.authentication", kafka.authentication);
    if (kafka.admin != null) {
      warn("spec.kafka.admin.authentication", kafka.admin.authentication);
    }
  }

  private void warn(String path, AuthenticationSpec authentication) {
    if (authentication == null) {
      return;
    }
    var used = usedFields(authentication);
    for (var field : Mappers.JSON.valueToTree(authentication).properties()) {
      if (!field.getKey().equals("type") && !used.contains(field.getKey())) {
        problems.warn(
            path + "." + field.getKey(),
            "has no effect, because this authentication uses only " + String.join(", ", used));
      }
    }
  }

  private static List<String> usedFields(AuthenticationSpec authentication) {
    return switch (authentication.type) {
      case TLS -> List.of("certificateSecret", "keySecret");
      case PLAIN, SCRAM_SHA_256, SCRAM_SHA_512 -> List.of("username", "passwordSecret");
      case OAUTHBEARER ->
          authentication.tokenFile != null
              ? List.of("tokenFile", "extensions")
              : List.of(
                  "tokenEndpointUrl",
                  "tokenEndpointTrustedCertificates",
                  "clientId",
                  "clientSecret",
                  "scope",
                  "extensions");
    };
  }
}
