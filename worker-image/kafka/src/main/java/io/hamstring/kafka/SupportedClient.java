package io.hamstring.kafka;

/** Refuses a kafka-clients that is too old. Frameworks such as Spring Boot choose their own. */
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
  }
}
