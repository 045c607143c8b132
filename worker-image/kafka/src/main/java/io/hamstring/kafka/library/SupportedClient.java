package io.hamstring.kafka.library;

import io.hamstring.kafka.internals.ErrorCodes;
import io.hamstring.kafka.internals.Linkage;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;

/**
 * Rejects incompatible versions of kafka-clients and SLF4J, which frameworks such as Spring Boot
 * can override.
 */
public final class SupportedClient {

  /**
   * A class added in 4.1. Checking the version number would not work, because vendor distributions
   * use their own.
   */
  private static final String REQUIRED_CLASS = "org.apache.kafka.clients.consumer.CloseOptions";

  private SupportedClient() {}

  public static void require() {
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
    try {
      Logger.class.getMethod("atWarn");
    } catch (NoSuchMethodException tooOld) {
      throw new IllegalStateException(
          "ExactlyOnceProcessor needs SLF4J 2, but kafka-clients or another library has brought 1.7; add a dependency on org.slf4j:slf4j-api:2.0.17",
          tooOld);
    }
    // Log any incompatibility now, rather than at the first failure.
    Linkage.problem();
  }
}
