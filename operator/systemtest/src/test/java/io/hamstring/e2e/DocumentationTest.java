package io.hamstring.e2e;

import static io.hamstring.e2e.Pages.MANUAL;
import static io.hamstring.e2e.Pages.ROOT;
import static io.hamstring.e2e.Pages.anchors;
import static io.hamstring.e2e.Pages.blocks;
import static io.hamstring.e2e.Pages.commands;
import static io.hamstring.e2e.Pages.files;
import static io.hamstring.e2e.Pages.findAll;
import static io.hamstring.e2e.Pages.pages;
import static io.hamstring.e2e.Pages.withoutBlocks;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.contract.BuildInfo;
import io.hamstring.e2e.drill.DrillMain;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The links, diagrams and commands of all pages work. Each test reports all problems at once. */
class DocumentationTest {

  private static final Pattern PICTURE = Pattern.compile(" src(?:set)?=\"([^\"]+)\"");
  private static final Pattern SET_OPTION = Pattern.compile("--set(?:-string)? (\\S+)");
  private static final Pattern ASSIGNED_KEY = Pattern.compile("([\\w.-]+)=");
  private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z][a-z]\\w+");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern INDEX_ENTRY = Pattern.compile("(?m)^- \\[.+?" + LINK);
  private static final Pattern PROJECT_FILE =
      Pattern.compile("(?<![\\w./-])(?:samples|helm|operator|worker-image|crds)/[\\w./-]+");
  private static final Map<String, CommandLine> PROGRAMS =
      Map.of(
          "run-local.sh", LocalRunMain.commandLine(System.out),
          "drill.sh", DrillMain.commandLine());

  private final List<String> problems = new ArrayList<>();

  @Test
  void linksLeadToExistingPagesAndSections() throws IOException {
    for (var page : pages()) {
      for (var link : findAll(LINK, withoutBlocks(page))) {
        var parts = link.group(1).split("#", 2);
        var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        if (!parts[0].matches("[a-z]+:.*")
            && (!Files.exists(target)
                || parts.length == 2 && !anchors(target).contains(parts[1]))) {
          problems.add(ROOT.relativize(page) + " links to " + link.group(1));
        }
      }
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void diagramsAreWellFormed() throws IOException {
    for (var page : pages()) {
      for (var block : blocks(page, "mermaid")) {
        var code = block.replaceAll("\"[^\"\\n]*\"", "");
        var opened = findAll(Pattern.compile("(?m)^ *(subgraph|(loop|alt|opt|par) [^-]*$)"), code);
        if (!code.matches("(?s)(flowchart (LR|TD|TB)|sequenceDiagram|stateDiagram-v2)\\n.*")
            || code.contains("\"")
            || !List.of("[]", "()", "{}").stream()
                .allMatch(pair -> count(code, pair.charAt(0)) == count(code, pair.charAt(1)))
            || opened.size() != findAll(Pattern.compile("(?m)^ *end$"), code).size()) {
          problems.add(ROOT.relativize(page) + " has an invalid diagram:\n" + block);
        }
      }
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void commandsUseExistingFilesAndOptions() throws IOException {
    for (var page : pages()) {
      for (var command : commands(page)) {
        findAll(PROJECT_FILE, command).stream()
            .map(MatchResult::group)
            .filter(file -> !file.contains("/target/") && !Files.exists(ROOT.resolve(file)))
            .forEach(file -> problems.add(ROOT.relativize(page) + " uses " + file));
        var words = command.replaceFirst("^hamstring run\\b", "run-local.sh").split("\\s+");
        var program = PROGRAMS.get(words[0].replaceAll(".*/", ""));
        if (program != null) {
          var arguments = List.of(words).subList(1, words.length).toArray(String[]::new);
          program.parseArgs(arguments);
        }
      }
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void indexListsEveryPageOfTheManualOnce() throws IOException {
    var index = MANUAL.resolve("README.md");
    var listed =
        findAll(INDEX_ENTRY, Files.readString(index)).stream()
            .map(entry -> MANUAL.resolve(entry.group(1)))
            .toList();

    assertThat(listed).doesNotHaveDuplicates();
    assertThat(pages())
        .filteredOn(page -> page.startsWith(MANUAL) && !page.equals(index))
        .isSubsetOf(listed);
  }

  @Test
  void pagesAndSamplesNameTheBuiltVersion() throws IOException {
    var named =
        Pattern.compile(
            "hamstring(?:-|-[a-z]+:|-[a-z-]+</artifactId>\\s*<version>)(\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?)");
    for (var suffix : List.of(".md", "pom.xml", "Dockerfile", "kafka.yaml")) {
      for (var file : files(suffix)) {
        findAll(named, Files.readString(file)).stream()
            .filter(found -> !found.group(1).equals(BuildInfo.CURRENT.version()))
            .forEach(found -> problems.add(ROOT.relativize(file) + " names " + found.group(1)));
      }
    }

    assertThat(problems).isEmpty();
  }

  @Test
  void picturesExist() throws IOException {
    for (var page : pages()) {
      findAll(PICTURE, withoutBlocks(page)).stream()
          .map(picture -> picture.group(1))
          .filter(picture -> !Files.exists(page.resolveSibling(picture)))
          .forEach(picture -> problems.add(ROOT.relativize(page) + " shows " + picture));
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void helmCommandsSetValuesOfTheChart() throws IOException {
    var values =
        new YAMLMapper().readTree(ROOT.resolve("helm/hamstring-operator/values.yaml").toFile());
    for (var page : pages()) {
      findAll(SET_OPTION, Files.readString(page)).stream()
          .flatMap(option -> findAll(ASSIGNED_KEY, option.group(1)).stream())
          .map(key -> key.group(1))
          .filter(key -> !hasValue(values, key))
          .forEach(key -> problems.add(ROOT.relativize(page) + " sets " + key));
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void pagesAboutTheCodeUseItsNames() throws IOException {
    var names = new TreeSet<String>();
    for (var source : files(".java")) {
      findAll(TYPE_NAME, Files.readString(source)).forEach(name -> names.add(name.group()));
    }
    for (var path :
        List.of(
            "operator/docs/architecture.md", "worker-image/kafka/README.md", "CONTRIBUTING.md")) {
      var page = ROOT.resolve(path);
      findAll(Pattern.compile("`(" + TYPE_NAME + ")"), withoutBlocks(page)).stream()
          .map(name -> name.group(1))
          .filter(name -> !names.contains(name))
          .forEach(name -> problems.add(ROOT.relativize(page) + " names " + name));
    }
    assertThat(problems).isEmpty();
  }

  /** An empty map, such as {@code rbac.secrets}, takes any key. */
  private static boolean hasValue(JsonNode values, String key) {
    var node = values;
    for (var part : key.split("\\.")) {
      if (node.isObject() && node.isEmpty()) {
        return true;
      }
      node = node.path(part);
    }
    return !node.isMissingNode();
  }

  private static long count(String text, char sign) {
    return text.chars().filter(next -> next == sign).count();
  }
}
