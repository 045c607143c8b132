package io.hamstring.operator.continuity;

import java.util.List;

/** The decision about an {@link Edit}. Unless it is accepted, the previous spec keeps running. */
public sealed interface Verdict {

  /** Every stage continues where it left off, or the user has decided otherwise. */
  record Accept() implements Verdict {}

  /** Kafka has not supplied the facts. */
  record Wait(String message, boolean isNotAuthorized) implements Verdict {}

  /**
   * The user must change the spec, change something in Kafka, or confirm.
   *
   * @param isConflict whether a stage would consume records that may belong to another pipeline
   */
  record Refuse(List<String> problems, boolean isConflict) implements Verdict {}
}
