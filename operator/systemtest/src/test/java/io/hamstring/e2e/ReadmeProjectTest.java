package io.hamstring.e2e;

import static io.hamstring.e2e.Pages.ROOT;
import static io.hamstring.e2e.Pages.blocks;
import static io.hamstring.e2e.Pages.commands;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.contract.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The README shows the Java project from {@code hamstring new orders}. {@code .ci/package-test}
 * runs that project locally, and {@code .ci/project-test} runs its commands on a cluster.
 */
class ReadmeProjectTest {

  private static final Path README = ROOT.resolve("README.md");
  private static final Path PROJECT = ROOT.resolve("operator/cli/src/package/templates/java");

  @Test
  void pipelineOnlyAddsBatchAndTimeoutSettings() throws IOException {
    var yaml = new YAMLMapper();
    var shown = yaml.readTree(blocks(README, "yaml").get(0));
    shown.withObject("/spec").remove(List.of("batch", "timeouts"));
    shown.withObject("/spec/stages/0").remove("batch");

    assertThat(shown)
        .isEqualTo(yaml.readTree(generate(Files.readString(PROJECT.resolve("pipeline.yaml")))));
  }

  @Test
  void stageIsTheGeneratedClass() throws IOException {
    var shown = blocks(README, "java").get(0);

    assertThat(shown).startsWith("public final class");
    assertThat(PROJECT.resolve("src/main/java/org/example/OrderTotals.java"))
        .content()
        .endsWith(shown);
  }

  @Test
  void deploymentCommandsAreThoseOfTheProject() throws IOException {
    var tested = commands(PROJECT.resolve("README.md")).stream().map(ReadmeProjectTest::generate);
    var shown =
        blocks(README, "sh").stream()
            .filter(block -> block.contains("podman") || block.contains("kubectl"))
            .flatMap(String::lines)
            .map(line -> line.replace("$REGISTRY", "registry.example/team").replace('"', '\''))
            .toList();

    assertThat(shown).isNotEmpty();
    assertThat(tested).containsSubsequence(shown);
  }

  private static String generate(String template) {
    return template.replace("@name@", "orders").replace("@version@", BuildInfo.CURRENT.version());
  }
}
