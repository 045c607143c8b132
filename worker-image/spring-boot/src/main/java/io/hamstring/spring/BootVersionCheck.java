package io.hamstring.spring;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Refuses an older Spring Boot, before the auto-configuration fails there with a missing class. */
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
              + ". Upgrade it, or replace the starter with hamstring-kafka and hamstring-jdbc and write only through the writer's connection: without the starter, JPA and JdbcTemplate do not join the sink's transaction");
    }
  }
}
