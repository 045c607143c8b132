package io.hamstring.cli.runtime;

import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.audit.Audit;
import io.hamstring.cli.audit.AuditReport;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import io.hamstring.cli.traffic.DnsTraffic;
import io.hamstring.cli.userkafka.UserKafka;
import io.hamstring.cli.validation.ConfigEntries;
import io.hamstring.cli.view.ProgressDisplay;
import io.hamstring.cli.view.ShellWord;
import io.hamstring.cli.view.Terminal;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.cli.watch.RegistryRecords;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The program behind {@code run-local.sh} and {@code hamstring run}: starts a cluster on this
 * machine, runs a pipeline, feeds records and audits the result.
 */
@Command(name = "run-local.sh")
public final class LocalRunMain implements Callable<Integer> {

  private static final String NOT_STARTED =
      "the run was not started, and nothing was changed in Kafka";

  private final PrintStream out;
  private final ProgressDisplay progressDisplay;
  @Mixin private RunOptions options;
  private ReportFile page;

  private LocalRunMain(PrintStream out) {
    this.out = out;
    progressDisplay = new ProgressDisplay(out);
  }

  public static void main(String[] arguments) {
    System.exit(commandLine(System.out).execute(arguments));
  }

  public static CommandLine commandLine(PrintStream out) {
    return commandLine(new LocalRunMain(out));
  }

  /** Returns a command line that reports each failure in one line. */
  public static CommandLine commandLine(Callable<Integer> program) {
    return withShortErrors(new CommandLine(program));
  }

  /** Lets a command and its subcommands report each failure in one line. */
  public static CommandLine withShortErrors(CommandLine commands) {
    return commands
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(
            (fault, arguments) ->
                print(
                    fault.getCommandLine(),
                    new RunFailedException(ExitStatus.USAGE, fault.getMessage())))
        .setExecutionExceptionHandler(
            (failure, command, parsed) -> {
              if (failure instanceof RunFailedException failed) {
                return print(command, failed);
              }
              throw failure;
            });
  }

  private static int print(CommandLine command, RunFailedException failed) {
    var err = command.getErr();
    var name = command.getCommandSpec().qualifiedName();
    err.println(name + ": " + PrintableText.ofLines(String.valueOf(failed.getMessage())));
    if (failed.status() == ExitStatus.USAGE) {
      err.println("See " + name + " --help.");
    }
    return failed.status().code();
  }

  @Override
  public Integer call() throws RunFailedException, InterruptedException {
    // The folder comes first, because checking the files already opens the log.
    try (var folder = RunFolder.create("runs")) {
      var file = checkedPipeline(folder);
      var input = checkedInput(folder, file);
      var tables = checkedTables(folder, file);
      input.notes().forEach(note -> out.println("input       " + note));
      options.orderNote(file).ifPresent(note -> out.println("input       " + note));
      folder.requireSpace();
      try (var registry = checkedRegistry(folder, file, input);
          var userKafka = options.kafka == null ? null : userKafka(folder, file)) {
        if (userKafka != null) {
          inspect(userKafka, input, tables);
        }
        return run(folder.path(), file, input, tables, userKafka, registry).code();
      }
    } catch (IOException e) {
      throw new RunFailedException(e.getMessage());
    }
  }

  private PipelineFile checkedPipeline(RunFolder folder) throws RunFailedException, IOException {
    try {
      options.validate();
      var file = options.pipelineFile();
      file.check().forEach(out::println);
      options.validateAdvance(file);
      // Users leave old requests in their files.
      if (options.kafka == null && !file.object().at("/spec/replays").isEmpty()) {
        file.object().withObject("/spec").remove("replays");
        out.println(
            "replays     ignored because the local broker starts empty; use --kafka to run them");
      }
      return file;
    } catch (IOException | RunFailedException invalid) {
      folder.discard();
      throw new RunFailedException(ExitStatus.USAGE, invalid.getMessage());
    }
  }

  private RunInput checkedInput(RunFolder folder, PipelineFile file)
      throws RunFailedException, IOException {
    try {
      return options.input(PipelineSettings.of(file.resolve()));
    } catch (IOException invalid) {
      folder.discard();
      throw new RunFailedException(ExitStatus.USAGE, invalid.getMessage());
    }
  }

  private TableInput checkedTables(RunFolder folder, PipelineFile file)
      throws RunFailedException, IOException {
    try {
      var tables = options.tableInput(file);
      options.chooseSource(PipelineSettings.of(file.resolve()));
      return tables;
    } catch (IOException invalid) {
      folder.discard();
      throw new RunFailedException(ExitStatus.USAGE, invalid.getMessage());
    }
  }

  /** Input that does not fit its schema ends the run before anything is started or written. */
  private RegistryRecords checkedRegistry(RunFolder folder, PipelineFile file, RunInput input)
      throws RunFailedException, IOException {
    try {
      var registry = file.registry();
      if (registry.usesRegistry()) {
        input.check(registry::encode, options.recordsToFeed(input.count()));
      }
      return registry;
    } catch (IOException | InvalidSettingsException invalid) {
      folder.discard();
      throw new RunFailedException(ExitStatus.USAGE, invalid.getMessage());
    }
  }

  private UserKafka userKafka(RunFolder folder, PipelineFile file)
      throws RunFailedException, IOException {
    try {
      var adapted = file.object().deepCopy();
      file.adaptToUserKafka(adapted, options.kafka, options.once);
      return new UserKafka(file.resolve(adapted), file.configEntries());
    } catch (IOException invalid) {
      folder.discard();
      throw new RunFailedException(ExitStatus.USAGE, invalid.getMessage());
    }
  }

  private void inspect(UserKafka kafka, RunInput input, TableInput tables)
      throws RunFailedException, IOException, InterruptedException {
    progressDisplay.print(
        "kafka       " + options.kafka + "; topics and offsets are retained after the run");
    var objections =
        kafka.inspect(
            Installation.current().writableFolder("offsets"),
            Stream.concat(input.topics().stream(), tables.topics().stream()).toList(),
            options.confirmedGroups,
            progressDisplay::print);
    objections.warnings().forEach(warning -> progressDisplay.print("warning     " + warning));
    boolean needsConfirmation = !objections.groupsToConfirm().isEmpty();
    var terminal = Terminal.current();
    if (!objections.refusals().isEmpty() || (needsConfirmation && terminal.isEmpty())) {
      var lines = new ArrayList<>(List.of(NOT_STARTED));
      lines.addAll(objections.refusals());
      lines.addAll(objections.advice());
      throw new RunFailedException(ExitStatus.USAGE, String.join("\n  ", lines));
    }
    objections.advice().forEach(advice -> progressDisplay.print("            " + advice));
    if (needsConfirmation && !terminal.orElseThrow().confirms("Continue anyway?")) {
      throw new RunFailedException(ExitStatus.USAGE, NOT_STARTED);
    }
    // The operator would ask again.
    options.confirmedGroups =
        Stream.concat(options.confirmedGroups.stream(), objections.groupsToConfirm().stream())
            .toList();
  }

  /** Starts a broker if {@code userKafka} is null. */
  private ExitStatus run(
      Path folder,
      PipelineFile file,
      RunInput input,
      TableInput tables,
      UserKafka userKafka,
      RegistryRecords registry)
      throws RunFailedException, InterruptedException {
    page = new ReportFile(folder, file);
    LocalCluster cluster = null;
    try {
      var archives = ClassArchives.of(folder);
      archives.adoptCommandList();
      var entries = file.configEntries();
      cluster = startCluster(folder, file, input, entries, archives);
      Outcome outcome;
      try {
        outcome = runPipeline(cluster, file, input, tables, userKafka, registry, entries);
      } finally {
        cluster.close();
      }
      if (archives.startBuild(classPaths(cluster)).isPresent()) {
        progressDisplay.print("caching loaded classes in the background to speed up future runs");
      }
      outcome.warnings().forEach(warning -> out.println("warning     " + warning));
      out.println(outcome.report().summary());
      return outcome.report().exactlyOnce() ? ExitStatus.OK : ExitStatus.FAILED;
    } catch (RunFailedException | IOException | RuntimeException | OutOfMemoryError e) {
      if (e instanceof RuntimeException && cluster != null && cluster.isShuttingDown()) {
        return ExitStatus.INTERRUPTED;
      }
      var failure = RunFailures.explain(e, folder);
      page.writeFailure(failure.getMessage(), progressDisplay::print);
      throw failure;
    }
  }

  private record Outcome(AuditReport report, List<String> warnings) {}

  private LocalCluster startCluster(
      Path folder, PipelineFile file, RunInput input, ConfigEntries entries, ClassArchives archives)
      throws IOException {
    progressDisplay.print(
        "starting    %sa Kubernetes API server and the operator …"
            .formatted(options.kafka == null ? "a Kafka broker, " : ""));
    var security =
        options.kafka == null
            ? LocalKafkaSecurity.prepare(
                file.resolve().access(), folder.resolve("certificates"), entries)
            : null;
    Files.createDirectories(folder.resolve("pods"));
    var worker = new ArrayList<>(LocalCluster.workerCommand(options.classPath));
    worker.addAll(1, archives.jvmOptions(ClassArchives.WORKER, hasPlainWorkers(file)));
    var pods =
        KubeletSettings.of(folder.resolve("pods"), worker)
            .withImageFiles(options.pipeline.toAbsolutePath().getParent())
            .withEarlyProbes();
    return LocalCluster.startForRun(
        folder, pods, security, options.isShort(input.count()), options.hasFinalTime(file));
  }

  private Outcome runPipeline(
      LocalCluster cluster,
      PipelineFile file,
      RunInput input,
      TableInput tables,
      UserKafka userKafka,
      RegistryRecords registry,
      ConfigEntries entries)
      throws RunFailedException, InterruptedException, IOException {
    ClickHouseServer sink = null;
    if (options.needsClickHouse(file)) {
      var password = UUID.randomUUID().toString();
      sink = cluster.startClickHouse(password);
      entries.put(Source.secret(PipelineFile.CLICKHOUSE_SECRET), "password", password);
    }
    if (options.postgres != null) {
      cluster.startDatabase(options.postgres);
    }
    cluster.database().ifPresent(local -> local.addSecret(entries));
    try (var run =
        new PipelineRun(options, cluster, file, progressDisplay, page, sink, userKafka)) {
      printAddresses(cluster, file, run);
      if (sink != null) {
        out.println("clickhouse  " + sink.url() + ", database " + PipelineFile.DATABASE);
      }
      cluster.database().ifPresent(local -> out.println("postgres    " + local.address()));
      tables.write(
          run.asOperator(),
          run.asWorker(),
          userKafka == null || file.resolve().createTopics(),
          progressDisplay::print);
      try (var backlog = writeBacklog(file, run, input, registry)) {
        run.create(entries);
        var settings = run.awaitWorkers();
        try (var live = backlog == null ? startFeed(settings, run, input, registry) : null) {
          var feed = backlog == null ? live : backlog;
          feed.restartClock();
          return new Outcome(
              awaitAndAudit(cluster, run, settings, feed, input, sink, registry), run.warnings());
        }
      }
    }
  }

  /** Whether the workers run with neither classes nor JVM options of the user. */
  private boolean hasPlainWorkers(PipelineFile file) {
    return options.once
        && options.classPath.isEmpty()
        && file.object().findValue("envFrom") == null
        && file.object().findValuesAsText("name").stream()
            .noneMatch(name -> name.contains("JAVA_"));
  }

  /** The class path for each class archive. */
  private static Map<String, String> classPaths(LocalCluster cluster) throws IOException {
    var classPaths = new HashMap<String, String>();
    classPaths.put(ClassArchives.COMMAND, System.getProperty("java.class.path"));
    classPaths.put(ClassArchives.WORKER, LocalCluster.workerClassPath(List.of()));
    if (cluster.broker() != null) {
      classPaths.put(ClassArchives.BROKER, cluster.broker().classPath());
    }
    return classPaths;
  }

  /** Writes all input if it must precede the workers; otherwise returns null. */
  private RecordFeed writeBacklog(
      PipelineFile file, PipelineRun run, RunInput input, RegistryRecords registry)
      throws RunFailedException, InterruptedException, IOException {
    long total = options.recordsToFeed(input.count());
    if (!options.writesInputFirst(file, total)) {
      return null;
    }
    var pipeline = file.resolve();
    var settings = PipelineSettings.of(pipeline);
    var topics = fedTopics(settings, input);
    if (options.kafka == null || pipeline.createTopics()) {
      SourceTopics.create(run.asOperator(), pipeline, topics);
    }
    progressDisplay.print(
        "writing %d records to %s before the workers start"
            .formatted(total, String.join(", ", topics)));
    var feed = feed(settings, run, input, registry, FeedRate.UNBOUNDED);
    feed.awaitEnd();
    if (feed.failure().isPresent()) {
      feed.close();
      throw new RunFailedException("the feed failed: " + feed.failure().get());
    }
    return feed;
  }

  private RecordFeed startFeed(
      PipelineSettings settings, PipelineRun run, RunInput input, RegistryRecords registry)
      throws IOException {
    long total = options.recordsToFeed(input.count());
    progressDisplay.print(describeFeed(settings, input, total));
    return feed(settings, run, input, registry, options.feedRate(run.workerKiller(), total));
  }

  private RecordFeed feed(
      PipelineSettings settings,
      PipelineRun run,
      RunInput input,
      RegistryRecords registry,
      FeedRate rate)
      throws IOException {
    var firstTopics = run.inputsOfFeeders();
    var records = options.generatesTraffic() ? generated(settings) : input.records(firstTopics);
    return new RecordFeed(
        run.asWorker(),
        records.limit(options.recordsToFeed(input.count())).map(registry::encode),
        rate,
        options.kafka == null ? "zstd" : "none",
        firstTopics);
  }

  private List<String> fedTopics(PipelineSettings settings, RunInput input) {
    return options.generatesTraffic() ? List.of(settings.inputTopic()) : input.topics();
  }

  private AuditReport awaitAndAudit(
      LocalCluster cluster,
      PipelineRun run,
      PipelineSettings settings,
      RecordFeed feed,
      RunInput input,
      ClickHouseServer sink,
      RegistryRecords registry)
      throws RunFailedException, InterruptedException, IOException {
    var scope = run.awaitCompletion(feed, options.recordsToFeed(input.count()), registry);
    progressDisplay.print("all input is processed; reading every topic for the audit …");
    var report =
        Audit.report(
            run.asOperator(),
            run.asWorker(),
            settings,
            scope,
            new Audit.Run(
                feed.acknowledged(),
                run.duration(),
                options.generatesTraffic() ? options.seed : null,
                run.workerKiller().completed()),
            sink);
    cluster.database().ifPresent(local -> local.tables().forEach(out::println));
    if (options.output != null && cluster.database().isPresent()) {
      cluster.database().get().saveTables(options.output);
    }
    write(report, cluster.folder(), run);
    return report;
  }

  private String describeFeed(PipelineSettings settings, RunInput input, long total) {
    if (total == 0) {
      return "reading "
          + String.join(", ", settings.inputTopics())
          + (options.once ? "" : "; press Ctrl-C to stop");
    }
    return "feeding %s into %s%s"
        .formatted(
            total == Long.MAX_VALUE ? "records" : total + " records",
            String.join(", ", fedTopics(settings, input)),
            options.once ? "" : " at a low rate; press Ctrl-C to stop");
  }

  private Stream<ProducerRecord<byte[], byte[]>> generated(PipelineSettings settings) {
    var topic = settings.inputTopic();
    return new DnsTraffic(options.seed)
        .lines(!settings.has(StageType.LOGSERVER))
        .map(line -> new ProducerRecord<>(topic, line));
  }

  private void write(AuditReport report, Path folder, PipelineRun run) throws IOException {
    report.details().forEach(out::println);
    run.processorLogs(report).forEach(log -> out.println("processor log: " + log));
    for (var file : Arrays.asList(folder.resolve("report.json"), options.report)) {
      if (file != null) {
        report.writeTo(file);
        out.println("report: " + file);
      }
    }
    if (options.output != null) {
      out.println("output: " + options.output);
    }
    out.println("page:   " + page.writeResult(report));
  }

  private void printAddresses(LocalCluster cluster, PipelineFile file, PipelineRun run) {
    progressDisplay.print(
        """
        live        %s#/%s/%s
        broker      %s
        logs        %s
        page        %s\
        """
            .formatted(
                cluster.statusPage(),
                file.namespace(),
                file.name(),
                run.asOperator(),
                cluster.folder(),
                page.path()));
    var kubeconfig = ShellWord.of(cluster.kubeconfig());
    // A checkout has no command hamstring, and a package need not be in the PATH.
    if (Installation.current() instanceof Installation.Unpacked unpacked) {
      var command = ShellWord.of(unpacked.home().resolve("bin/hamstring"));
      progressDisplay.print(
          "status      KUBECONFIG=%s %s status -n %s %s"
              .formatted(kubeconfig, command, file.namespace(), file.name()));
    }
    progressDisplay.print(
        "kubectl     KUBECONFIG=%s kubectl -n %s get hpl %s -o yaml"
            .formatted(kubeconfig, file.namespace(), file.name()));
  }
}
