package io.hamstring.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StatefulRecordProcessor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles stages as the manual prints them, and checks what it says about their results. */
class DocumentedStagesTest {

  private static final Pattern EXPIRY_ROW =
      Pattern.compile("(?m)^\\| ([\\d-]+) ([\\d:]+) \\| (\\d+) \\|");

  @TempDir private Path folder;

  @Test
  void stageOfTheReadmeCountsTheOrdersOfEachCustomer() throws Exception {
    var page = Files.readString(Path.of("../../README.md"));
    var stage = StageTestDriver.withState(compileFirstExample(page, "OrderCounter"));

    stage.process(List.of(stage.record("ada", "{}")));
    stage.restart();
    var result = stage.process(List.of(stage.record("bob", "{}"), stage.record("ada", "{}")));

    assertThat(result.outputs()).map(output -> output.text()).containsExactly("1", "2");
  }

  @Test
  void stageOfTheReadmeRejectsAnOrderWithoutAKeyAndIgnoresATombstone() throws Exception {
    var page = Files.readString(Path.of("../../README.md"));
    var stage = StageTestDriver.withState(compileFirstExample(page, "OrderCounter"));

    var result =
        stage.process(
            List.of(
                stage.record(null, "{}"), stage.record("ada", null), stage.record("ada", "{}")));

    assertThat(result.outputs()).map(output -> output.text()).containsExactly("1");
    assertThat(result.rejectedRecords())
        .map(rejected -> rejected.reason())
        .containsExactly("the order has no customer");
  }

  @Test
  void duplicatesAreDroppedAcrossARestartUntilTheirIdExpires() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state.md"));
    var section = page.substring(page.indexOf("## Deduplication"));
    var stage = StageTestDriver.withState(compileFirstExample(section, "Deduplicate"));
    var noon = Instant.parse("2026-03-01T12:00:00Z");

    stage.process(List.of(stage.record("a", "first", noon)));
    stage.restart();
    var result =
        stage.process(
            List.of(
                stage.record("a", "again", noon.plusSeconds(3_599)),
                stage.record("b", "other", noon.plusSeconds(3_599)),
                stage.record("a", "later", noon.plusSeconds(3_601))));

    assertThat(result.outputs()).map(output -> output.text()).containsExactly("other", "later");
  }

  @Test
  void countsExpireAsTheTableShows() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/state.md"));
    var stage = StageTestDriver.withState(compileFirstExample(page, "Count"));
    var rows = EXPIRY_ROW.matcher(page).results().toList();

    assertThat(rows).isNotEmpty();
    for (var row : rows) {
      var time = Instant.parse(row.group(1) + "T" + row.group(2) + ":00Z");
      var result = stage.process(List.of(stage.record("key", "value", time)));
      assertThat(result.outputs().get(0).text()).as(row.group()).isEqualTo(row.group(3));
    }
  }

  private StatefulRecordProcessor compileFirstExample(String page, String name) throws Exception {
    var example = page.split("```java\n", 2)[1].split("```", 2)[0];
    var source = folder.resolve(name + ".java");
    Files.writeString(source, "import io.hamstring.stage.*; import java.time.*;\n" + example);
    var api = StatefulRecordProcessor.class.getProtectionDomain().getCodeSource().getLocation();
    String[] arguments = {"-proc:none", "-cp", Path.of(api.toURI()).toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    URL[] classPath = {folder.toUri().toURL()};
    try (var loader = new URLClassLoader(classPath, getClass().getClassLoader())) {
      return (StatefulRecordProcessor) loader.loadClass(name).getConstructor().newInstance();
    }
  }
}
