package io.hamstring.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.e2e.drill.DrillMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The scripts print their help from files, because it must work before anything is built. */
class HelpTest {

  private static final Pattern OPTION = Pattern.compile("(?m)^      (--[a-z-]+)");

  /** An option with a default value of one word. */
  private static final Pattern DEFAULT =
      Pattern.compile("(?s)\n {6}(--[a-z-]+)=(?:(?!\n {2,6}\\S).)*?Default:\\s+(\\w+)\\.");

  private static String help(CommandLine program) throws IOException {
    var module = program.getCommand() instanceof DrillMain ? "." : "../../operator/cli";
    return Files.readString(Path.of(module, "help", program.getCommandName() + ".txt"));
  }

  static Stream<CommandLine> programs() {
    return Stream.of(LocalRunMain.commandLine(System.out), DrillMain.commandLine());
  }

  @ParameterizedTest
  @MethodSource("programs")
  void theHelpDescribesEachOption(CommandLine program) throws IOException {
    var help = help(program);
    var options =
        program.getCommandSpec().options().stream()
            .filter(option -> !option.hidden())
            .map(option -> option.longestName());

    assertThat(OPTION.matcher(help).results().map(option -> option.group(1)))
        .containsExactlyInAnyOrderElementsOf(options.toList());
  }

  @ParameterizedTest
  @MethodSource("programs")
  void theHelpNamesTheDefaultValues(CommandLine program) throws IOException {
    var help = help(program);
    var defaults = DEFAULT.matcher(help).results().toList();

    assertThat(defaults).isNotEmpty();
    for (var named : defaults) {
      var option = program.getCommandSpec().findOption(named.group(1));
      program.parseArgs(named.group(1), named.group(2));
      assertThat(option.<Object>getValue()).as(named.group(1)).isEqualTo(option.initialValue());
    }
  }
}
