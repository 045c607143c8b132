package io.hamstring.bench;

import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.state.LargeStateRuns;
import io.hamstring.bench.state.LargeStateRuns.Build;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.broker.WorkerLauncher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@link LargeStateRuns}. */
@Command(
    name = "deduplicate",
    description = "Measures a stateful stage with millions of keys. Requires 5 GiB of memory.")
final class LargeStateMain extends BenchCommand {

  private enum Part {
    RESTORE,
    REWIND,
    MEMORY,
    CAPACITY
  }

  @Option(names = "--parts", split = ",", description = "Measurements to run.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--keys", description = "Number of keys.")
  private int keys = 3_200_000;

  @Option(names = "--rounds", description = "Number of restores per build.")
  private int rounds = 3;

  @Option(
      names = "--baseline",
      paramLabel = "DIRECTORY",
      description = "Another compiled checkout to compare with.")
  private Path baseline;

  @Override
  public Integer call() throws Exception {
    require(
        keys >= 10 && keys <= LargeStateRuns.MAX_KEYS,
        "--keys must be between 10 and " + LargeStateRuns.MAX_KEYS);
    var builds = builds();

    // Suppress compaction, which would change the changelog between the builds' runs.
    return withBroker(
        folder -> testBroker(folder).with("log.cleaner.backoff.ms", "86400000"),
        (kafka, folder) -> {
          var runs = new LargeStateRuns(kafka, folder, builds, keys);
          for (var part : parts) {
            switch (part) {
              case RESTORE -> runs.restore(rounds);
              case REWIND -> runs.rewind();
              case MEMORY -> runs.memory();
              case CAPACITY -> runs.capacity();
            }
          }
          return true;
        });
  }

  private List<Build> builds() throws IOException {
    var current =
        new Build("current", WorkerJvm.DEFAULT_POD.classPath(), WorkerLauncher.COMPILER_OPTIONS);
    if (baseline == null) {
      return List.of(current);
    }
    var classPath =
        new OtherBuild(baseline).workerClassPath() + File.pathSeparator + ThisBuild.classes();
    return List.of(
        current, new Build(OtherBuild.NAME, classPath, WorkerLauncher.compilerOptionsOf(baseline)));
  }
}
