package io.hamstring.spring;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Rejects Spring Boot versions that lack a class or method that the auto-configuration requires.
 */
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    check(SpringBootVersion.getVersion());
  }

  static void check(String version) {
    if (version != null && version.matches("[1-3]\\..*")) {
      throw new IllegalStateException(
          "hamstring-spring-boot-starter needs Spring Boot 4, but this application has "
              + version
              + ". Upgrade it, or replace the starter with hamstring-kafka and hamstring-jdbc, write only through the writer's connection and declare withSeparateDataSource() on the sink: without the starter, JPA and JdbcTemplate do not join the sink's transaction");
    }
  }

  /**
   * Fails if {@code KafkaProperties} lacks {@code buildConsumerProperties}, which Boot 4.4 removes.
   * The starter cannot use the replacement method, because it exists only since Boot 4.2.
   */
  static void requireConsumerProperties(Class<?> kafkaProperties) {
    try {
      kafkaProperties.getMethod("buildConsumerProperties");
    } catch (NoSuchMethodException removed) {
      throw new IllegalStateException(
          "hamstring-spring-boot-starter cannot read spring.kafka with Spring Boot "
              + SpringBootVersion.getVersion()
              + ", which no longer has KafkaProperties.buildConsumerProperties. Upgrade the starter, or use Spring Boot 4.0 to 4.2",
          removed);
    }
  }
}
