package io.hamstring.e2e.drill;

import io.hamstring.cli.runtime.RunOptions.DurationConverter;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.e2e.drill.DrillOptions.Fault;
import io.hamstring.e2e.drill.DrillOptions.Fencing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Deprecated options and values of the drill. The help does not list them. */
final class DeprecatedDrillOptions {

  /** Alias of {@code --fencing}, or null. */
  @Option(names = "--guard", hidden = true, preprocessor = EveryValue.class)
  private Fencing guard;

  @Option(names = "--within", hidden = true, converter = DurationConverter.class)
  private Duration within;

  @Option(names = "--warm-up", hidden = true)
  private boolean warmUp;

  @Option(names = "--resume", hidden = true)
  private boolean resume;

  /**
   * The enum types of the options that were set to {@code both} or {@code all}. The drill runs once
   * for each value of such an option. For the fault option, {@code all} covers only the three
   * signals.
   */
  private final Set<Class<?>> everyValue = new HashSet<>();

  /** Whether the drill starts with a run that does not count. */
  boolean warmsUp() {
    return warmUp;
  }

  /** Whether the runs in an existing report are kept. */
  boolean resumes() {
    return resume;
  }

  /** Whether the time limit of {@code --within} has passed, so that no further run starts. */
  boolean isTimeOver(Duration elapsed) {
    return within != null && elapsed.compareTo(within) > 0;
  }

  /** The drills that the options ask for. If there are several, each has its own report folder. */
  List<DrillOptions> expand(DrillOptions options) {
    var chosen = guard == null || options.fencing != Fencing.ON ? options.fencing : guard;
    var drills = new ArrayList<DrillOptions>();
    for (var protocol : values(options.protocol, List.of(GroupProtocol.values()))) {
      for (var fault :
          values(options.fault, List.of(Fault.SIGTERM, Fault.SIGKILL, Fault.SIGSTOP))) {
        for (var fencing : values(chosen, List.of(Fencing.values()))) {
          drills.add(options.with(protocol, fault, fencing));
        }
      }
    }
    if (drills.size() > 1) {
      for (var drill : drills) {
        var name = drill.protocol + "-" + drill.fault + "-fencing-" + drill.fencing;
        drill.report = options.report.resolve(name.toLowerCase(Locale.ROOT));
      }
    }
    return drills;
  }

  private <T extends Enum<T>> List<T> values(T chosen, List<T> all) {
    return everyValue.contains(chosen.getDeclaringClass()) ? all : List.of(chosen);
  }

  /**
   * Lets an enum option accept a word that selects several values: {@code all} for the fault
   * option, and {@code both} for the other options.
   */
  static final class EveryValue implements IParameterPreprocessor {

    @Override
    public boolean preprocess(
        Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      var word = option.type() == Fault.class ? "all" : "both";
      if (arguments.isEmpty() || !word.equals(arguments.peek())) {
        return false;
      }
      arguments.pop();
      optionsOf(command).everyValue.add(option.type());
      return true;
    }

    private static DeprecatedDrillOptions optionsOf(CommandSpec command) {
      return command.userObject() instanceof DeprecatedDrillOptions options
          ? options
          : optionsOf(command.mixins().values().iterator().next());
    }
  }
}
