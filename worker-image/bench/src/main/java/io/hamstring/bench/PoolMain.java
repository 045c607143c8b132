package io.hamstring.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Pools the reports of separate runs. */
@Command(
    name = "pool",
    description = "Prints the median and the range of separate runs.",
    mixinStandardHelpOptions = true)
final class PoolMain implements Runnable {

  @Parameters(
      arity = "1..*",
      paramLabel = "FOLDER",
      description = "The --report folder of each run.")
  private List<Path> folders;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description = "Also replaces the tables of this page.")
  private Path page;

  @Spec private CommandSpec command;

  @Override
  public void run() {
    var pooled = new PooledRuns(folders.stream().distinct().map(this::read).toList());
    command.commandLine().getOut().println(String.join("\n\n", pooled.tables()));
    if (page != null) {
      try {
        var changed = pooled.writtenInto(Files.readString(page));
        if (!pooled.hasAllFigures()) {
          throw new ParameterException(
              command.commandLine(),
              "--page: these runs lack some figures of the page; publish.sh measures all");
        }
        Files.writeString(page, changed);
      } catch (IOException | IllegalArgumentException unusable) {
        throw new ParameterException(
            command.commandLine(), "--page: cannot change the page: " + unusable.getMessage());
      }
    }
  }

  private BenchmarkReport read(Path folder) {
    var problem =
        folder + " has no readable report.json; name a folder that run.sh --report has written";
    try {
      return Optional.ofNullable(BenchmarkReport.readJson(folder.resolve("report.json")))
          .filter(report -> report.workloads() != null && report.latencyRounds() != null)
          .orElseThrow(() -> new ParameterException(command.commandLine(), problem));
    } catch (IOException unreadable) {
      throw new ParameterException(command.commandLine(), problem, unreadable);
    }
  }
}
