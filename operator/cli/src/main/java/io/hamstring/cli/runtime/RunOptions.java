package io.hamstring.cli.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.broker.PostgresServer;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import io.hamstring.cli.runtime.RunInput.CheckedFile;
import io.hamstring.cli.runtime.WorkerKiller.KillRequest;
import io.hamstring.cli.traffic.CheckedLog;
import io.hamstring.cli.traffic.LogFile;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.cli.watch.StateFiles;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.SortedChains;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The options of a local run. {@code help/run-local.sh.txt} describes them. */
public final class RunOptions {

  private static final long DEFAULT_GENERATED_RECORDS = 20_000;
  private static final long MAX_RECORDS_OF_SHORT_RUN = 10_000;
  private static final double CONTINUOUS_RATE = 200;
  private static final Duration DEFAULT_ADVANCE = Duration.ofDays(1);
  private static final String ADDRESS = "([\\w.-]+|\\[[0-9a-fA-F:.]+]):\\d{1,5}";

  @Parameters(arity = "0..1")
  Path pipeline = Installation.current().samples().resolve("dns-pipeline.yaml");

  @Option(names = "--kafka")
  String kafka;

  @Option(names = "--confirm-group")
  List<String> confirmedGroups = List.of();

  @Option(names = "--input", converter = InputFile.Converter.class)
  List<InputFile> inputs = List.of();

  @Option(names = "--input-format")
  InputFormat inputFormat = InputFormat.LINES;

  @Option(names = "--output")
  Path output;

  @Option(names = "--records")
  Long records;

  @Option(names = "--seed")
  long seed = 1;

  @Option(names = "--once")
  boolean once;

  @Option(names = "--advance", converter = DurationConverter.class)
  private Duration advance;

  @Option(names = "--kill", converter = KillRequest.Converter.class)
  List<KillRequest> kills = List.of();

  @Option(names = "--clickhouse")
  boolean clickHouse;

  @Option(names = "--postgres")
  Path postgres;

  @Option(names = "--classpath", split = ":")
  List<Path> classPath = List.of();

  @Option(names = "--report")
  Path report;

  @Option(names = "--alerts")
  Path alerts;

  @Option(names = "--timeout", converter = DurationConverter.class)
  Duration timeout = Duration.ofMinutes(30);

  private final List<CheckedFile> checkedInputs = new ArrayList<>();

  private final List<InputFile> tableFiles = new ArrayList<>();

  private boolean generatesTraffic;

  /** Parses a duration such as {@code 90s}. */
  public static final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return DurationFormat.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Checks the options before anything is started. */
  void validate() throws RunFailedException {
    // Workers have another working directory.
    classPath = classPath.stream().map(Path::toAbsolutePath).toList();
    var file = pipelineFile();
    validateKafka(file);
    if (needsClickHouse(file) && ClickHouseServer.program().isEmpty()) {
      throw usage(
          "the run requires clickhouse-server; on Debian, install the clickhouse-server package");
    }
    var stages = needsClickHouse(file) ? file.stagesWithMonitoring() : file.stages();
    for (var killRequest : kills) {
      if (!stages.contains(killRequest.stage())) {
        throw usage(
            "--kill specifies the stage '%s', but %s has the stages %s"
                .formatted(killRequest.stage(), pipeline, String.join(", ", stages)));
      }
    }
    if (records != null && records < 1) {
      throw usage("--records must be at least 1, was " + records);
    }
    if (report != null && Files.isDirectory(report)) {
      throw usage("--report must be a file, but is a directory: " + report);
    }
    for (var path : classPath) {
      // Java replaces the name * by all jars of the folder.
      if (!Files.exists(path.endsWith("*") ? path.getParent() : path)) {
        throw usage("--classpath: " + path + " does not exist; compile your stage first");
      }
    }
    if (alerts != null && !Files.isWritable(existing(alerts))) {
      throw usage("--alerts: cannot write to " + alerts);
    }
    if (inputs.isEmpty() && inputFormat != InputFormat.LINES) {
      throw usage("--input-format requires --input");
    }
    validateDatabase(file);
    checkInputs(file);
    try {
      validateOutputs();
    } catch (IOException e) {
      throw usage("cannot write " + e.getMessage());
    }
  }

  private void validateKafka(PipelineFile file) throws RunFailedException {
    if (kafka == null) {
      if (!confirmedGroups.isEmpty()) {
        throw usage("--confirm-group requires --kafka");
      }
    } else if (!kafka.matches(ADDRESS + "(," + ADDRESS + ")*")) {
      throw usage("--kafka must be HOST:PORT, such as localhost:9092, but is '" + kafka + "'");
    } else if (needsClickHouse(file)) {
      throw usage(
          "--kafka cannot be used with --clickhouse or spec.monitoring.clickhouse, because other"
              + " pipelines may use the same monitoring topics; disable ClickHouse for this run");
    }
  }

  private void validateDatabase(PipelineFile file) throws RunFailedException {
    if (postgres == null) {
      if (LocalDatabase.isNeededBy(file.object())) {
        throw usage("a stage of type sql requires --postgres with a file that creates its tables");
      }
    } else if (!Files.isRegularFile(postgres)) {
      throw usage("--postgres must be a file with SQL statements: " + postgres);
    } else if (PostgresServer.programs().isEmpty()) {
      throw usage(
          "--postgres requires PostgreSQL; add the directory containing initdb and postgres to"
              + " PATH, or on Debian, install the postgresql package");
    }
  }

  /** A result must never replace a file that the run reads. */
  private void validateOutputs() throws IOException, RunFailedException {
    var read = new ArrayList<>(Arrays.asList(pipeline, postgres));
    inputs.forEach(input -> read.add(input.path()));
    for (var result : Arrays.asList(alerts, report)) {
      for (var file : read) {
        if (isSame(result, file)) {
          throw usage(
              "the run reads " + result + "; specify a different file for --alerts and --report");
        }
      }
    }
    if (output == null) {
      return;
    }
    if (Files.isRegularFile(output) || !Files.isWritable(Files.createDirectories(output))) {
      throw usage("--output must be a writable directory: " + output);
    }
    var subdirectories =
        postgres == null
            ? List.of(StateFiles.FOLDER)
            : List.of(StateFiles.FOLDER, LocalDatabase.FOLDER);
    for (var name : subdirectories) {
      for (var input : inputs) {
        var folder = input.path().toRealPath().getParent();
        if (isSame(output, folder) || isSame(output.resolve(name), folder)) {
          throw usage(
              "--output could overwrite the input file; specify a directory other than " + output);
        }
      }
      if (Files.isRegularFile(output.resolve(name))) {
        throw usage(
            "--output requires a '%s' subdirectory, but %s contains a file with that name"
                .formatted(name, output));
      }
    }
  }

  private static boolean isSame(Path result, Path read) throws IOException {
    return result != null && read != null && Files.exists(result) && Files.isSameFile(result, read);
  }

  /** Whether the run starts a ClickHouse server: on request, or because the pipeline uses one. */
  boolean needsClickHouse(PipelineFile file) {
    return clickHouse || file.writesMonitoringRows();
  }

  /** The file, or the folder in which it will be created. */
  private static Path existing(Path file) {
    return Files.exists(file) ? file : file.toAbsolutePath().getParent();
  }

  PipelineFile pipelineFile() throws RunFailedException {
    try {
      return PipelineFile.read(pipeline);
    } catch (IOException e) {
      throw usage(e.getMessage());
    }
  }

  /** The files that {@link #validate} has checked, for a pipeline that is valid. */
  RunInput input(PipelineSettings settings) throws IOException {
    return new RunInput(checkedInputs, inputFormat, settings.inputTopics());
  }

  /** The files of lookup tables, for a pipeline that is valid. */
  TableInput tableInput(PipelineFile file) throws IOException {
    var tables = new TableInput(tableFiles, file);
    if (kafka == null) {
      tables.requireAllTables();
    }
    return tables;
  }

  private void checkInputs(PipelineFile file) throws RunFailedException {
    try {
      for (var input : inputs) {
        if (file.isLookupTable(input.topic())) {
          tableFiles.add(input);
          continue;
        }
        var collectors =
            file.isReadByOwnStage(input.topic()) ? List.<JsonNode>of() : file.collectorConfigs();
        checkedInputs.add(
            new CheckedFile(
                input,
                inputFormat == InputFormat.RECORDS
                    ? new CheckedLog(
                        LogFile.countRecords(input.path(), file.outputLimit()), List.of(), false)
                    : CheckedLog.of(input.path(), collectors),
                file.isReadByOwnStage(input.topic())));
      }
    } catch (IOException e) {
      throw usage("--input: " + e.getMessage());
    }
  }

  /** How far time passes beyond the newest record, if the run has a {@link FinalTime}. */
  Duration advance() {
    return advance == null ? DEFAULT_ADVANCE : advance;
  }

  /** Whether the sources of sorted chains end at a {@link FinalTime} instead of the wall clock. */
  boolean hasFinalTime(PipelineFile file) {
    return once && kafka == null && file.hasSort();
  }

  /** Checks {@code --advance} against a valid pipeline. */
  void validateAdvance(PipelineFile file) throws RunFailedException, IOException {
    var lateness = new ChainDelays(SortedChains.of(file.resolve())).longest();
    if (advance != null && kafka != null) {
      throw usage(
          "--advance cannot be used with --kafka, because the groups would keep the advanced time"
              + " and treat later records as late; export the records and omit --kafka");
    } else if (advance != null && !hasFinalTime(file)) {
      throw usage("--advance requires --once and a pipeline with a stage of type sort");
    } else if (hasFinalTime(file) && advance().compareTo(lateness) <= 0) {
      throw usage(
          ("--advance is %s, but must be longer than the pipeline's total lateness of %s, or the"
                  + " newest records would stay in the sort; add --advance %s")
              .formatted(
                  DurationFormat.format(advance()),
                  DurationFormat.format(lateness),
                  DurationFormat.format(lateness.plus(DEFAULT_ADVANCE))));
    }
  }

  /**
   * Whether all input is written before the workers start. A sorted chain requires this for old
   * timestamps, because its time moves on while a source is empty. On the user's Kafka, it is not
   * possible if a new group would skip these records, or a request could process them twice.
   */
  boolean writesInputFirst(PipelineFile file, long total) throws IOException {
    return file.hasSort()
        && total > 0
        && total < Long.MAX_VALUE
        && (kafka == null
            || file.resolve().kafka().offsetReset() == OffsetReset.EARLIEST
                && file.object().at("/spec/replays").isEmpty());
  }

  /** A line for the user if a later stage may get the records of a file in another order. */
  Optional<String> orderNote(PipelineFile file) {
    boolean mayReorder =
        checkedInputs.stream().anyMatch(CheckedFile::keepsOrder)
            && file.stages().size() > 1
            && !file.hasSort()
            && file.object().at("/spec/kafka/topics/partitions").asInt() != 1;
    return Optional.of(
            "%s; to preserve total ordering in all stages, set spec.kafka.topics.partitions: 1"
                .formatted(
                    inputFormat == InputFormat.LINES
                        ? "the first stage receives the lines in order, but its outputs are"
                            + " ordered only per key"
                        : "records are ordered only per key"))
        .filter(note -> mayReorder);
  }

  /**
   * Decides whether a run without an input file generates DNS logs. Call it after {@link
   * #validate}.
   *
   * @throws IOException if an option requires input, and the run has none
   */
  void chooseSource(PipelineSettings settings) throws IOException {
    if (!checkedInputs.isEmpty()) {
      return;
    }
    generatesTraffic = kafka == null && (settings.startsWithDnsStage() || isUnchangedSample());
    if (!generatesTraffic && (records != null || (once && kafka == null))) {
      throw new IOException(
          ("%s requires input; add --input %s=FILE. DNS logs are generated only on the local"
                  + " broker, for a pipeline that starts with a DNS stage")
              .formatted(
                  records == null ? "--once" : "--records",
                  settings.inputTopics().stream().findFirst().orElse("TOPIC")));
    }
  }

  /** The custom stages of the pipelines directly in the samples directory read DNS logs. */
  private boolean isUnchangedSample() throws IOException {
    var sample = Installation.current().samples().resolve(pipeline.getFileName());
    return Files.isRegularFile(sample) && Files.mismatch(sample, pipeline) < 0;
  }

  /** Whether the run feeds generated DNS traffic. */
  boolean generatesTraffic() {
    return generatesTraffic;
  }

  private static RunFailedException usage(String message) {
    return new RunFailedException(ExitStatus.USAGE, message);
  }

  /** Returns how many records to feed, given the lines of the input file if there is one. */
  long recordsToFeed(Optional<Long> inFile) {
    if (!generatesTraffic && inFile.isEmpty()) {
      return 0;
    }
    long otherwise = inFile.orElse(once ? DEFAULT_GENERATED_RECORDS : Long.MAX_VALUE);
    long wanted = records == null ? otherwise : records;
    return inFile.map(lines -> Math.min(lines, wanted)).orElse(wanted);
  }

  /** Whether the start takes most of the run's time. */
  boolean isShort(Optional<Long> inFile) {
    return once
        && kafka == null
        && kills.isEmpty()
        && recordsToFeed(inFile) <= MAX_RECORDS_OF_SHORT_RUN;
  }

  FeedRate feedRate(WorkerKiller workerKiller, long total) {
    if (!once) {
      return FeedRate.steady(CONTINUOUS_RATE);
    }
    return kills.isEmpty() ? FeedRate.UNBOUNDED : workerKiller.feedRate(total);
  }
}
