package io.hamstring.bench;

import io.hamstring.bench.support.BenchBroker;
import io.hamstring.broker.BrokerOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A subcommand of {@code run.sh} that measures on a broker of its own. */
@Command(showDefaultValues = true, mixinStandardHelpOptions = true)
abstract class BenchCommand implements Callable<Integer> {

  @Spec private CommandSpec command;

  /** Runs the measurements, and returns whether their checks passed. */
  interface Measurement {
    boolean run(BenchBroker kafka, Path folder) throws Exception;
  }

  /** Runs a measurement in a temporary directory, and returns the exit status. */
  int withBroker(Function<Path, BrokerOptions> options, Measurement measurement) throws Exception {
    var folder = Files.createTempDirectory("hamstring-" + command.name());
    try (var kafka = BenchBroker.start(options.apply(folder))) {
      return measurement.run(kafka, folder) ? 0 : 1;
    } finally {
      BenchmarkMain.deleteAll(folder);
    }
  }

  static BrokerOptions testBroker(Path folder) {
    return BrokerOptions.forTests(folder.resolve("broker"));
  }

  void require(boolean condition, String problem) {
    if (!condition) {
      throw invalid(problem);
    }
  }

  ParameterException invalid(String problem) {
    return new ParameterException(command.commandLine(), problem);
  }
}
