package io.hamstring.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.cluster.ClusterOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The manual's table of commands agrees with the definitions that {@code --help} prints. */
class CliReferenceTest {

  private static final Path PAGE = Path.of("../docs/cli.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[`(.+?)`]\\(.+?\\) (\\|.*)$");

  /** The page lists these once, below the table. */
  private final List<String> clusterOptions =
      optionsOf(CommandSpec.forAnnotatedObject(new ClusterOptions()));

  @Test
  void theTableListsEachCommandWithItsDescriptionAndOptions() throws IOException {
    var commands =
        HamstringMain.commandLine(InputStream.nullInputStream(), System.out, System.err)
            .getSubcommands()
            .values();
    var expected = commands.stream().map(CommandLine::getCommandSpec).map(this::rowOf).toList();

    assertThat(ROW.matcher(Files.readString(PAGE)).results())
        .map(row -> row.group(1).split(" ")[0] + " " + row.group(2))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void thePageNamesTheOptionsThatSelectACluster() {
    assertThat(PAGE).content().contains(clusterOptions);
  }

  private String rowOf(CommandSpec command) {
    var options =
        optionsOf(command).stream()
            .filter(option -> !clusterOptions.contains(option))
            .collect(joining(", "));
    return "%s | %s | %s |".formatted(command.name(), command.usageMessage().header()[0], options);
  }

  private static List<String> optionsOf(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp())
        .map(OptionSpec::longestName)
        .sorted()
        .map(name -> "`" + name + "`")
        .toList();
  }
}
