package io.hamstring.localrun.drill;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.localrun.drill.DrillOptions.Fencing;
import io.hamstring.localrun.kubelet.KubeletSettings;
import io.hamstring.localrun.runtime.ExitStatus;
import io.hamstring.localrun.runtime.LocalCluster;
import io.hamstring.localrun.runtime.LocalRunMain;
import io.hamstring.localrun.runtime.RunFailedException;
import io.hamstring.localrun.runtime.RunFolder;
import io.hamstring.localrun.view.RunPage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The program behind {@code drill.sh}: makes the runs of a drill one after another in a local
 * cluster, and writes the report.
 */
@Command(name = "drill.sh")
public final class DrillMain implements Callable<Integer> {

  private static final String PAGE = "report.html";

  private final Map<String, DrillRun.Result> results = new LinkedHashMap<>();
  private final RunPage page = new RunPage();
  @Mixin private DrillOptions options;

  private DrillMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  public static CommandLine commandLine() {
    return LocalRunMain.commandLine(new DrillMain());
  }

  @Override
  public Integer call() throws RunFailedException, InterruptedException {
    options.validate();
    try (var folder = RunFolder.create("drill-runs")) {
      System.out.println("logs: " + folder.path());
      System.out.println("report: " + options.report.resolve(PAGE));
      var worker =
          LocalCluster.workerCommand(List.of(RunFolder.module().resolve("target/classes")));
      // A worker that returns at once would hide how the others take over its partitions.
      var pods =
          KubeletSettings.of(folder.path().resolve("pods"), worker)
              .withRestartsAfter(options.returnAfter)
              .withExitDelay(options.kubeletDelay);
      try (var cluster =
          LocalCluster.start(folder.path(), pods, BrokerSecurity.NONE, UnaryOperator.identity())) {
        for (int number = 1; number <= options.runs; number++) {
          var name = "run-" + number;
          var result = new DrillRun(cluster, options, name, options.seed + number - 1, page).run();
          results.put(name, result);
          System.out.println(name + ": " + result);
          result.fenced().forEach(event -> System.out.println("  fenced: " + event));
          writeReport();
        }
      }
    } catch (IOException e) {
      throw new RunFailedException(e.getMessage());
    }
    DrillSummary.of(results.values()).lines().forEach(System.out::println);
    boolean passed = results.values().stream().allMatch(result -> result.isPassed(options));
    return (passed ? ExitStatus.OK : ExitStatus.FAILED).code();
  }

  private void writeReport() throws IOException {
    Files.createDirectories(options.report);
    var report = new LinkedHashMap<String, Object>();
    report.put("protocol", options.protocol.id());
    report.put("fault", options.fault);
    report.put("fencing", options.fencing == Fencing.ON);
    report.put("standby", options.standby);
    report.put("kubeletDelayMillis", options.kubeletDelay.toMillis());
    report.put(
        "returnAfterMillis", options.returnAfter == null ? null : options.returnAfter.toMillis());
    report.put("rate", options.rate);
    var summary = DrillSummary.of(results.values());
    report.put("summary", summary);
    report.put("runs", results);
    new ObjectMapper()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .writeValue(options.report.resolve("report.json").toFile(), report);
    var lines = new ArrayList<>(summary.lines());
    results.forEach((name, result) -> lines.add(name + ": " + result));
    page.write(
        options.report.resolve(PAGE),
        "Drill: %s, %s, fencing %s, %d standby workers"
            .formatted(
                options.fault,
                options.protocol.id(),
                options.fencing == Fencing.ON ? "on" : "off",
                options.standby),
        List.copyOf(results.keySet()),
        lines);
  }
}
