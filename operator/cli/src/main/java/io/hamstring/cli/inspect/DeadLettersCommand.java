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
    header = "Groups the dead letters of a stage by exception, or saves their records.",
    description =
        "Reads the dead letters that 'hamstring replay --action deadLetters' would process. It joins no group and changes nothing.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the topic was read, whether or not it has dead letters",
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
          "Only records that were given up since then, such as 30m, 2d, 2026-03-01 (in UTC) or 2026-03-01T12:00:00Z.")
  private Instant since;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description =
          "json prints each original record, for 'hamstring run --input-format records'. Default: text.")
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
                "stage %s has no onPoison.deadLetterTopic; 'hamstring status' names a record that blocks it"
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
                        "there is no topic %s; check that --bootstrap-server names the pipeline's Kafka"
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
      summary.accept("Without a body, so neither exported nor replayed: " + withoutBody);
    }
    if (starts.values().stream().anyMatch(start -> start > 0)) {
      summary.accept("Dead letters that a replay has processed are left out.");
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

  /** As in the operator, the group's offset counts, and without one the status. */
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
