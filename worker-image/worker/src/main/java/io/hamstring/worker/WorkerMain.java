package io.hamstring.worker;

import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.names.LogMarkers;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.stage.internal.LostResultException;
import io.hamstring.support.MemoryLimitCheck;
import io.hamstring.worker.config.ConfigFile;
import io.hamstring.worker.runtime.CommonPoolSize;
import io.hamstring.worker.runtime.PodEnvironment;
import io.hamstring.worker.runtime.WorkerProcess;
import io.hamstring.worker.runtime.WorkerProcess.ExitCode;
import io.hamstring.worker.stage.AwsHttpClientChoice;
import io.hamstring.worker.stage.StageProcessorFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Starts the worker; subcommands inspect its configuration. */
@Command(
    name = "worker",
    description = "Runs one stage of a HamstringPipeline.",
    mixinStandardHelpOptions = true,
    subcommands = WorkerMain.Config.class)
public final class WorkerMain implements Callable<Integer> {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerMain.class);

  /** The log blocks while its pipe is full, and the process has to end nevertheless. */
  private static final long LAST_LOG_SECONDS = 10;

  private final Map<String, String> variables;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The configuration file. Default: $HAMSTRING_CONFIG or /etc/hamstring/config.yaml.",
      scope = ScopeType.INHERIT)
  private Path configPath;

  private WorkerMain(Map<String, String> variables) {
    this.variables = variables;
  }

  public static void main(String[] arguments) {
    Thread.setDefaultUncaughtExceptionHandler(WorkerMain::endAfter);
    AwsHttpClientChoice.apply(System.getenv());
    CommonPoolSize.apply();
    var commandLine = new CommandLine(new WorkerMain(System.getenv()));
    commandLine.getCommandSpec().version("hamstring-worker " + BuildInfo.CURRENT);
    System.exit(
        commandLine
            .setExecutionExceptionHandler(
                (failure, command, parsed) -> {
                  LOG.error("the worker ended unexpectedly", failure);
                  return ExitCode.UNEXPECTED_ERROR.code();
                })
            .execute(arguments));
  }

  private static void endAfter(Thread thread, Throwable failure) {
    // A lost result is logged already, and a crash would count against records that are not at
    // fault.
    if (failure instanceof LostResultException) {
      return;
    }
    Runnable halt = () -> Runtime.getRuntime().halt(ExitCode.UNEXPECTED_ERROR.code());
    try {
      CompletableFuture.delayedExecutor(LAST_LOG_SECONDS, TimeUnit.SECONDS, Runnable::run)
          .execute(halt);
      if (failure instanceof Error) {
        new PodEnvironment(System.getenv()).addToTerminationMessage(failure.toString());
      }
      LOG.error("thread {} ended unexpectedly", thread.getName(), failure);
    } finally {
      halt.run();
    }
  }

  @Override
  public Integer call() {
    var pod = new PodEnvironment(variables);
    pod.writeEmptyTerminationMessage();
    MemoryLimitCheck.warning("JDK_JAVA_OPTIONS in template.env").ifPresent(LOG::warn);
    try {
      var settings = configFile().settings();
      return new WorkerProcess(settings, pod, Clock.systemUTC(), UnaryOperator.identity())
          .run()
          .code();
    } catch (InvalidSettingsException invalid) {
      LOG.error(
          MarkerFactory.getMarker(LogMarkers.INVALID_SETTINGS),
          "the configuration is invalid: {}",
          invalid.getMessage(),
          invalid.getCause());
      pod.writeTerminationMessage(invalid);
      return ExitCode.MISCONFIGURED.code();
    }
  }

  private ConfigFile configFile() {
    return ConfigFile.load(
        Optional.ofNullable(configPath).orElseGet(() -> ConfigFile.defaultPath(variables)),
        variables);
  }

  @Command(
      name = "config",
      description = "Inspects the configuration.",
      mixinStandardHelpOptions = true)
  static final class Config {

    @Spec private CommandSpec spec;

    @CommandLine.ParentCommand private WorkerMain worker;

    @Command(
        name = "show",
        description = "Prints each effective setting and its source.",
        mixinStandardHelpOptions = true)
    int show() {
      try {
        var file = worker.configFile();
        file.effectiveSettings(ownLimits(file)).forEach(spec.commandLine().getOut()::println);
        return CommandLine.ExitCode.OK;
      } catch (InvalidSettingsException invalid) {
        var err = spec.commandLine().getErr();
        err.println("The configuration is invalid:");
        invalid.problems().forEach(problem -> err.println("  " + problem));
        return ExitCode.MISCONFIGURED.code();
      }
    }

    private static BatchLimits ownLimits(ConfigFile file) {
      var stages =
          new StageProcessorFactory(
              WorkerMain.class.getClassLoader(),
              Clock.systemUTC(),
              new PodEnvironment(file.variables()).secretsFolder());
      try (var processor = stages.create(file.settings())) {
        return new BatchLimits(
            processor.batchSize().orElse(null), processor.batchTimeout().orElse(null));
      }
    }
  }
}
