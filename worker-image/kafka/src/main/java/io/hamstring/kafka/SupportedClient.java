package io.hamstring.kafka;

import io.hamstring.kafka.internals.ErrorCodes;
import io.hamstring.kafka.internals.Linkage;
import org.apache.kafka.common.KafkaException;

/** Refuses a kafka-clients that cannot work. Frameworks such as Spring Boot choose their own. */
final class SupportedClient {

  /** New in 4.1. A version number would not do, because distributions have their own. */
  private static final String REQUIRED_CLASS = "org.apache.kafka.clients.consumer.CloseOptions";

  private SupportedClient() {}

  static void require() {
    try {
      Class.forName(REQUIRED_CLASS);
    } catch (ClassNotFoundException tooOld) {
      throw new IllegalStateException(
          "ExactlyOnceProcessor needs kafka-clients 4.1 or newer. With Spring Boot, add <kafka.version>4.4.0</kafka.version> to the <properties> of your pom.xml; otherwise add a dependency on org.apache.kafka:kafka-clients:4.4.0",
          tooOld);
    }
    try {
      ErrorCodes.meaningOf(new KafkaException());
    } catch (LinkageError tooNew) {
      throw new IllegalStateException(
          "ExactlyOnceProcessor cannot read the errors of this kafka-clients; use 4.1 to 4.4",
          tooNew);
    }
    // Warns now, and not at the first failure.
    Linkage.problem();
  }
}
