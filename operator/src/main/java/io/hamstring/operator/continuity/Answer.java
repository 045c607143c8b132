package io.hamstring.operator.continuity;

import io.hamstring.operator.telemetry.KafkaFacts;

/** The latest result of reading the facts for an {@link Edit}. */
public sealed interface Answer {

  record Pending() implements Answer {}

  /**
   * The read has failed.
   *
   * @param cause begins with "cannot"
   */
  record Failed(String cause, boolean isNotAuthorized) implements Answer {}

  record Known(KafkaFacts facts) implements Answer {}
}
