package io.hamstring.cli.inspect;

import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.cluster.StageArguments;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.operator.replay.ProcessedDeadLetters;
import io.hamstring.operator.replay.ReplayStatuses;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.worker.replay.DeadLetterReplay;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code hamstring dead-letters}. */
@Command(
    name = "dead-letters",
    header = "Summarize a stage's dead letters by exception, or export the records.",
    description =
        "Read the dead letters that 'hamstring replay --action deadLetters' would reprocess."
            + " This command is read-only and does not join a consumer group.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the topic was read, even if it contains no dead letters",
      "1:the stage, Kafka or the topic was not found, or access was denied",
      "2:the command line is invalid"
    })
public final class DeadLettersCommand implements Callable<Integer> {

  private final PrintStream out;
  private long total;
  private long withoutBody;

  @Mixin private final StageArguments stage = new StageArguments();
  @Mixin private final KafkaOptions kafka = new KafkaOptions();
  @Mixin private final ClusterOptions cluster;

  @Option(
      names = "--since",
      paramLabel = "AGE|DATE|TIME",
      converter = SinceConverter.class,
      description =
          "Include only records dead-lettered since this time, such as 30m, 2d, 2026-03-01 (UTC)"
              + " or 2026-03-01T12:00:00Z.")
  private Instant since;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description =
          "Output format. Use json to export the original records for 'hamstring run"
              + " --input-format records'. Default: text.")
  private Format format = Format.TEXT;

  private enum Format {
    TEXT,
    JSON
  }

  public DeadLettersCommand(PrintStream out, ClusterOptions cluster) {
    this.out = out;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws InterruptedException {
    return cluster.run(
        client -> {
          var resource = stage.pipelineIn(cluster, client);
          var settings = stage.settingsIn(resource);
          if (settings.stage().onPoison().deadLetterTopic() == null) {
            throw new IOException(
                ("stage %s has no onPoison.deadLetterTopic; run 'hamstring status' to see any"
                        + " blocking record")
                    .formatted(stage.name()));
          }
          var processed =
              new ProcessedDeadLetters(stage.name(), ReplayStatuses.in(resource.getStatus()));
          kafka.read(settings, cluster, reader -> show(reader, settings, processed));
          return ExitCode.OK;
        });
  }

  private void show(TopicReader reader, WorkerSettings settings, ProcessedDeadLetters processed)
      throws IOException {
    var name = settings.stage().onPoison().deadLetterTopic();
    var topic =
        reader
            .describe(name)
            .orElseThrow(
                () ->
                    new IOException(
                        ("topic %s does not exist; check that --bootstrap-server points to the"
                                + " pipeline's Kafka cluster")
                            .formatted(name)));
    var starts = startsOfReplay(topic, reader.offsetsOf(settings.stage().group()), processed);
    var groups = new ExceptionGroups();
    var json = new JsonLines(out);
    for (var range : reader.ranges(topic, starts::get, since)) {
      reader.read(
          range,
          record -> {
            var letter = new DeadLetter(record);
            if (DeadLetterReplay.isOfStage(settings, letter::header)
                && (since == null || !letter.writtenAt().isBefore(since))) {
              add(letter, settings, groups, json);
            }
          });
    }
    groups.lines().forEach(out::println);
    Consumer<String> summary = format == Format.JSON ? cluster::note : out::println;
    summary.accept(
        "Dead letters of stage %s in %s%s: %d"
            .formatted(stage.name(), name, since == null ? "" : " since " + since, total));
    if (withoutBody > 0) {
      summary.accept("Without a body (cannot be exported or replayed): " + withoutBody);
    }
    if (starts.values().stream().anyMatch(start -> start > 0)) {
      summary.accept("Dead letters that have already been replayed are excluded.");
    }
  }

  private void add(
      DeadLetter letter, WorkerSettings settings, ExceptionGroups groups, JsonLines json)
      throws IOException {
    total++;
    withoutBody += letter.hasBody() ? 0 : 1;
    if (format == Format.TEXT) {
      groups.add(letter);
    } else if (letter.hasBody()) {
      json.print(letter.original(settings));
    }
  }

  /**
   * The offsets in the dead-letter topic at which a replay would start. Like the operator, this
   * method uses the committed offset of the stage's group, and falls back to the progress of
   * earlier replays in the pipeline status.
   */
  private static Map<TopicPartition, Long> startsOfReplay(
      TopicDescription topic,
      Map<TopicPartition, OffsetAndMetadata> committed,
      ProcessedDeadLetters processed) {
    var starts = new HashMap<TopicPartition, Long>();
    for (int number = 0; number < topic.partitions().size(); number++) {
      var partition = new TopicPartition(topic.name(), number);
      var offset = committed.get(partition);
      starts.put(
          partition,
          offset == null
              ? processed.endIn(new Partition(topic.name(), number), topic.topicId().toString())
              : offset.offset());
    }
    return starts;
  }
}
