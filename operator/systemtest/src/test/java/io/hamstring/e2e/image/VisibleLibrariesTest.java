package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists the libraries that a stage can see. Users rely on them, so none may leave its list. */
class VisibleLibrariesTest {

  /** These replace a stage's own version. Add none, because that breaks stages which work. */
  private static final String BEFORE_THE_STAGE =
      """
      checker-qual error_prone_annotations failureaccess guava HdrHistogram HikariCP
      j2objc-annotations jackson-annotations jackson-core jackson-databind jackson-dataformat-yaml
      jackson-datatype-jsr310 jspecify kafka-clients listenablefuture logback-classic
      logback-core lz4-java micrometer-commons micrometer-core micrometer-observation
      micrometer-registry-prometheus picocli postgresql prometheus-metrics-config
      prometheus-metrics-core prometheus-metrics-exposition-formats
      prometheus-metrics-exposition-textformats prometheus-metrics-model
      prometheus-metrics-tracer-common slf4j-api snakeyaml snappy-java zstd-jni
      """;

  /** A new library belongs here; {@code stage.sh} and {@code WorkerClassPath} put it here. */
  private static final String AFTER_THE_STAGE =
      """
      annotations auth aws-core aws-json-protocol aws-msk-iam-auth aws-query-protocol checksums
      checksums-spi endpoints-spi eventstream http-auth http-auth-aws http-auth-aws-eventstream
      http-auth-spi http-client-spi httpclient5 httpcore5 httpcore5-h2 identity-spi json-utils
      metrics-spi profiles protocol-core reactive-streams regions retries retries-spi sdk-core sso
      ssooidc sts third-party-jackson-core url-connection-client utils utils-lite
      """;

  @Test
  void theLocalRunHasTheListedLibraries() throws IOException {
    assertListed(WorkerLaunch.LOCAL_RUN);
  }

  @Test
  @Tag("slow")
  void theImageHasTheListedLibraries() throws IOException {
    assertListed(WorkerLaunch.IMAGE);
  }

  private static void assertListed(WorkerLaunch launch) throws IOException {
    var command = launch.with(List.of(Path.of("stage.jar"))).command();
    var sides = command.get(command.indexOf("-cp") + 1).split(":stage.jar:");

    assertThat(librariesIn(sides[0])).containsExactlyInAnyOrder(BEFORE_THE_STAGE.split("\\s+"));
    assertThat(librariesIn(sides[1])).containsExactlyInAnyOrder(AFTER_THE_STAGE.split("\\s+"));
  }

  private static Stream<String> librariesIn(String classPath) {
    return Stream.of(classPath.split(":"))
        .map(entry -> Path.of(entry).getFileName().toString())
        .filter(name -> name.endsWith(".jar") && !name.startsWith("hamstring-"))
        .map(name -> name.replaceFirst("-\\d.*", ""));
  }
}
