package io.hamstring.e2e.nightly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A release with wrong settings fails before its long jobs start. */
class ReleaseSettingsTest {

  private static final Path ROOT = Path.of("../..");
  private static final String SCRIPT = ".ci/release-settings";

  @TempDir private Path project;

  @BeforeEach
  void createProject() throws IOException {
    Files.createDirectory(project.resolve(".ci"));
    Files.copy(ROOT.resolve(SCRIPT), project.resolve(SCRIPT));
    Files.writeString(project.resolve("pom.xml"), "    <revision>1.2.3</revision>\n");
    Files.writeString(project.resolve("CHANGELOG.md"), "## [1.2.3]\nnew\n## [1.2.2]\nold\n");
  }

  @Test
  void validSettingsYieldTheReleaseNotes() throws Exception {
    assertThat(check("1.2.3", "registry.example:5000/team", "https://maven.example", 0))
        .isEqualTo("new\n");
  }

  @ParameterizedTest
  @CsvSource({
    "1.2.2, registry.example/team, https://maven.example, pom.xml has the version 1.2.3",
    "1.2.4, registry.example/team, https://maven.example, CHANGELOG.md has no section 1.2.4",
    "1.2.3, '', https://maven.example, set the variable REGISTRY",
    "1.2.3, https://registry.example, https://maven.example, set the variable REGISTRY",
    "1.2.3, registry.example/Team, https://maven.example, in lower case",
    "1.2.3, '', '', set the variable MAVEN_REPOSITORY"
  })
  void wrongSettingIsNamed(String version, String registry, String maven, String message)
      throws Exception {
    assertThat(check(version, registry, maven, 1)).contains(message);
  }

  @Test
  void mavenCentralRequiresProjectMetadata() throws Exception {
    var central = "https://maven.example/api/v1/publisher/";
    var pom = project.resolve("pom.xml");
    Files.writeString(pom, "  <scm>\n    <url>https://source.example</url>\n  </scm>\n", APPEND);

    assertThat(check("1.2.3", "registry.example", central, 1))
        .contains("needs <url>", "needs <developers>")
        .doesNotContain("needs <scm>");

    Files.writeString(pom, "  <url>https://project.example</url>\n  <developers>\n", APPEND);

    assertThat(check("1.2.3", "registry.example", central, 0)).isEqualTo("new\n");
  }

  @Test
  void everyOtherJobWaitsForTheCheck() throws IOException {
    var jobs =
        new YAMLMapper()
            .readTree(ROOT.resolve(".github/workflows/release.yml").toFile())
            .get("jobs");

    assertThat(jobs.get("settings").toString()).contains(SCRIPT);
    assertThat(jobs.propertyStream().filter(job -> !job.getValue().has("needs")))
        .extracting(job -> job.getKey())
        .containsExactly("settings");
  }

  private String check(String version, String registry, String maven, int expectedExitCode)
      throws IOException, InterruptedException {
    var process =
        new ProcessBuilder("bash", SCRIPT, version, registry, maven)
            .directory(project.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(expectedExitCode);
    return output;
  }
}
