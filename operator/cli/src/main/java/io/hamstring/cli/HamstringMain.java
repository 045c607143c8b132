package io.hamstring.cli;

import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.inspect.DeadLettersCommand;
import io.hamstring.cli.inspect.StateCommand;
import io.hamstring.cli.project.NewCommand;
import io.hamstring.cli.replay.ReplayCommand;
import io.hamstring.cli.runtime.Installation;
import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.cli.runtime.ValidateArchive;
import io.hamstring.cli.status.StatusCommand;
import io.hamstring.cli.validation.ValidateCommand;
import io.hamstring.cli.view.Terminal;
import io.hamstring.contract.BuildInfo;
import io.hamstring.operator.ConvertConfigCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The entry point of {@code bin/hamstring} in the CLI package. */
@Command(
    name = "hamstring",
    mixinStandardHelpOptions = true,
    versionProvider = HamstringMain.Version.class,
    description = "Create, run, inspect and repair Hamstring pipelines.",
    footer = "Run 'hamstring COMMAND --help' for details on a command.")
public final class HamstringMain implements Callable<Integer> {

  private final InputStream in;
  private final PrintStream out;
  private final PrintStream err;

  private HamstringMain(InputStream in, PrintStream out, PrintStream err) {
    this.in = in;
    this.out = out;
    this.err = err;
  }

  public static void main(String[] arguments) {
    int exitCode = commandLine(System.in, System.out, System.err).execute(arguments);
    boolean hasValidated = arguments.length > 0 && "validate".equals(arguments[0]);
    if (hasValidated && ValidateArchive.buildInBackground() && Terminal.current().isPresent()) {
      System.err.println("caching loaded classes in the background to speed up this command");
    }
    System.exit(exitCode);
  }

  static CommandLine commandLine(InputStream in, PrintStream out, PrintStream err) {
    var commands =
        new CommandLine(new HamstringMain(in, out, err))
            .addSubcommand(new NewCommand(Installation::current, out))
            .addSubcommand("run", runCommand(out))
            .addSubcommand(new ValidateCommand(in, out))
            .addSubcommand(new StatusCommand(out, new ClusterOptions()))
            .addSubcommand(new DeadLettersCommand(out, new ClusterOptions()))
            .addSubcommand(new StateCommand(out, new ClusterOptions()))
            .addSubcommand(new ReplayCommand(in, out, new ClusterOptions()));
    return LocalRunMain.withShortErrors(commands)
        .setExpandAtFiles(false)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true));
  }

  /**
   * Builds {@code hamstring run}, which shares its options and help text with {@code run-local.sh}.
   */
  private static CommandLine runCommand(PrintStream out) {
    var run = LocalRunMain.commandLine(out).setCommandName("run");
    run.getCommandSpec()
        .addOption(OptionSpec.builder("-h", "--help").usageHelp(true).build())
        .usageMessage()
        .header("Run a pipeline locally with a Kafka broker, the operator and workers.")
        .sectionKeys(List.of(UsageMessageSpec.SECTION_KEY_DESCRIPTION));
    run.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, _ -> runHelp());
    return run;
  }

  private static String runHelp() {
    try {
      return Files.readString(Installation.current().runHelp())
          .replace("run-local.sh", "hamstring run");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prints the available subcommands if none was given. */
  @Override
  public Integer call() {
    commandLine(in, out, err).usage(err);
    return ExitCode.USAGE;
  }

  @Command(
      header = "Convert a HAMSTRING configuration to a pipeline.",
      description =
          "Print the pipeline to stdout, and any settings that require manual review to stderr.",
      exitCodeListHeading = "%nExit codes:%n",
      exitCodeList = {
        "0:the pipeline was printed",
        "2:the command line is invalid",
        "64:the name or the namespace is invalid",
        "66:the file is unreadable or cannot be converted"
      })
  int convert(
      @Parameters(paramLabel = "FILE", description = "Path to config.yaml, or - for stdin.")
          String file,
      @Parameters(
              paramLabel = "NAME",
              arity = "0..1",
              defaultValue = "hamstring",
              description = "Pipeline name. Default: hamstring.")
          String name,
      @Parameters(
              paramLabel = "NAMESPACE",
              arity = "0..1",
              defaultValue = "default",
              description = "Pipeline namespace. Default: default.")
          String namespace,
      @Option(names = "--verbose", description = "Also list settings that have no equivalent.")
          boolean verbose,
      @Option(
              names = {"-h", "--help"},
              usageHelp = true,
              description = "Show this help message.")
          boolean help) {
    var arguments = new ArrayList<>(List.of("convert", file, name, namespace));
    if (verbose) {
      arguments.add("--verbose");
    }
    return ConvertConfigCommand.run(arguments.toArray(String[]::new), in, out, err);
  }

  /** Provides the output of {@code --version}. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"hamstring " + BuildInfo.CURRENT};
    }
  }
}
