package io.hamstring.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BuildInfoTest {

  private static final Path ROOT = Path.of("../..");

  @Test
  void hasTheVersionOfThePomAndTheCommitOfTheClone() {
    assertThat(ROOT.resolve("pom.xml"))
        .content()
        .contains("<revision>" + BuildInfo.CURRENT.version() + "</revision>");
    assertThat(BuildInfo.CURRENT.commit())
        .matches(Files.exists(ROOT.resolve(".git")) ? "[0-9a-f]{40}" : "unknown");
  }
}
