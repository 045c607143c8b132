package io.hamstring.e2e.nightly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tags of the tests and the parts of {@code .ci/nightly} fit each other. */
class NightlyPartsTest {

  private static final Path ROOT = Path.of("../..");

  private static NightlyParts parts;
  private static List<TestSource> sources;

  @BeforeAll
  static void readTheProject() throws IOException {
    var modules = new MavenModules(ROOT);
    parts = new NightlyParts(Files.readString(ROOT.resolve(".ci/nightly")), modules);
    sources = modules.testSources();
  }

  @Test
  void aPartRunsEachNightlyTest() {
    assertThat(sources.stream().filter(parts::leavesOut))
        .as("tests that no part runs; give each the tag of a part that builds its module")
        .isEmpty();
  }

  @Test
  void eachPartFindsATestWithItsTag() {
    assertThat(parts.unusedTags(sources)).as("parts whose tag no test has").isEmpty();
  }

  @Test
  void aTagThatNoTestHasIsFound() {
    var others = sources.stream().filter(source -> !source.tags().contains("ledger")).toList();

    assertThat(parts.unusedTags(others)).contains("ledger");
  }

  @ParameterizedTest
  @CsvSource({
    "worker-image/kafka, kafka/NewTest.java, nightly, false",
    "worker-image/kafka, kafka/NewTest.java, nightly ledger, false",
    "operator/cli, cli/NewTest.java, nightly, false",
    "worker-image/bench, bench/NewTest.java, slow, false",
    "worker-image/bench, bench/NewTest.java, nightly, true",
    "crds, api/NewTest.java, nightly, true",
    "operator/cli, cli/NewTest.java, nightly ledger, true",
    "worker-image/kafka, kafka/NewTest.java, nightly soak, true",
    "worker-image/kafka, kafka/NewTest.java, nigthly, true",
    "worker-image/kafka, kafka/NewCases.java, nightly, true"
  })
  void aTestThatNoPartRunsIsFound(String module, String file, String tags, boolean isLeftOut) {
    var source = new TestSource(module, "io/hamstring/" + file, Set.of(tags.split(" ")));

    assertThat(parts.leavesOut(source)).isEqualTo(isLeftOut);
  }
}
