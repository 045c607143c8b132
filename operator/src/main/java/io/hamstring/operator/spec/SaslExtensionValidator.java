package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.AuthenticationSpec;
import io.hamstring.api.v1alpha1.KafkaSpec;

/** Checks SASL extensions by the rules of RFC 7628, so that no client fails at its login. */
record SaslExtensionValidator(ProblemCollector problems) {

  void check(KafkaSpec kafka) {
    check("spec.kafka.authentication.extensions", kafka.authentication);
    if (kafka.admin != null) {
      check("spec.kafka.admin.authentication.extensions", kafka.admin.authentication);
    }
  }

  private void check(String path, AuthenticationSpec authentication) {
    if (authentication != null && authentication.extensions != null) {
      authentication.extensions.forEach(
          (name, value) -> check(ProblemCollector.pathOf(path, name), name, value));
    }
  }

  private void check(String field, String name, String value) {
    if (!name.matches("[A-Za-z]+") || name.equals("auth")) {
      problems.add(
          field,
          "is not a valid name of a SASL extension",
          "use only letters, without the prefix extension_, and not the name auth");
    } else if (value == null || !value.matches("[ -~]+")) {
      problems.add(field, "is empty or has other than printable ASCII characters", "correct it");
    }
  }
}
