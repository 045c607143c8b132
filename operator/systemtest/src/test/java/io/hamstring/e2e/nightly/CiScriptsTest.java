package io.hamstring.e2e.nightly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The CI scripts agree with the pages that describe them. */
class CiScriptsTest {

  private static final Path ROOT = Path.of("../..");
  private static final String ROW = "^\\| `([^`]+)` \\|";

  @Test
  void ciStartsWithTheTestCommandOfTheReadme() throws Exception {
    var documented = find("^(\\./mvnw .*? test)\\b", read("README.md"));
    var parts = listed("run");

    assertThat(documented).as("the README's test command").isNotEmpty();
    assertThat(parts).startsWith("quick").contains("verify");
    assertThat(find("^ *test_step quick \\d+ (.+)$", read(".ci/run")))
        .containsExactly(documented.get(0));
  }

  @Test
  void thePartsOfEveryChangeAreDescribedInOrder() throws Exception {
    assertThat(find(ROW, section("Parts of `.ci/run`"))).isEqualTo(listed("run"));
  }

  @Test
  void eachNightlyPartIsDescribedWithItsSchedule() throws Exception {
    var table = section("Parts of `.ci/nightly`");

    assertThat(find(ROW, table)).containsExactlyInAnyOrderElementsOf(listed("nightly"));
    assertThat(find(ROW + " Release ", table))
        .containsExactlyInAnyOrderElementsOf(listed("nightly", "release"));
    assertThat(find(ROW + " Nightly ", table)).isSubsetOf(listed("nightly", "tonight"));
  }

  @Test
  void eachScriptIsDescribed() throws IOException {
    try (var files = Files.list(ROOT.resolve(".ci"))) {
      var scripts =
          files
              .filter(Files::isRegularFile)
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.equals("README.md") && !name.startsWith("."))
              .map(name -> ".ci/" + name)
              .toList();

      assertThat(find(ROW, section("Scripts"))).containsExactlyInAnyOrderElementsOf(scripts);
    }
  }

  private static List<String> listed(String script, String... list)
      throws IOException, InterruptedException {
    var command = Stream.concat(Stream.of("bash", ".ci/" + script, "--list"), Stream.of(list));
    var process =
        new ProcessBuilder(command.toList())
            .directory(ROOT.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    var parts = new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
    assertThat(process.waitFor()).as("the exit code of .ci/%s --list", script).isZero();
    return parts;
  }

  private static String section(String heading) throws IOException {
    return Stream.of(read(".ci/README.md").split("\\R## "))
        .filter(section -> section.startsWith(heading))
        .findFirst()
        .orElseThrow(() -> new AssertionError(".ci/README.md has no section " + heading));
  }

  private static List<String> find(String pattern, String text) {
    var matcher = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
    return matcher.results().map(found -> found.group(1)).toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }
}
