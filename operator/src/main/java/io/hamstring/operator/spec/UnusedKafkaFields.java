package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.KafkaSpec;

/** Warns about fields of {@code spec.kafka} that another field turns off. */
record UnusedKafkaFields(ProblemCollector problems) {

  void warn(KafkaSpec kafka) {
    if (!kafka.topics.create && Boolean.TRUE.equals(kafka.topics.growExisting)) {
      problems.warn("spec.kafka.topics.growExisting", "has no effect, because create is false");
    }
    if (!kafka.topics.create && kafka.topics.config != null && !kafka.topics.config.isEmpty()) {
      problems.warn("spec.kafka.topics.config", "has no effect, because create is false");
    }
  }
}
