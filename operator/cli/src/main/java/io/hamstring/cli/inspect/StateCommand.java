package io.hamstring.cli.inspect;

import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.cluster.StageArguments;
import io.hamstring.cli.watch.StateEntries;
import io.hamstring.cli.watch.TableRows;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.WorkerSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code hamstring state}. */
@Command(
    name = "state",
    header = "Print the committed state or a lookup table of a stage.",
    description =
        "Print one JSON line per key, with the value, expiry time and input partition, and one per pending timer. This"
            + " command is read-only and does not join a consumer group.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the state was read, even if the key was not found",
      "1:the stage, Kafka or the topic was not found, or access was denied",
      "2:the command line is invalid"
    })
public final class StateCommand implements Callable<Integer> {

  private final JsonLines json;

  @Mixin private final StageArguments stage = new StageArguments();
  @Mixin private final KafkaOptions kafka = new KafkaOptions();
  @Mixin private final ClusterOptions cluster;

  @Option(
      names = "--key",
      paramLabel = "TEXT",
      description =
          "Print only this key, given as text or as the key or keyBase64 value from this"
              + " command's output.")
  private String key;

  @Option(
      names = "--table",
      paramLabel = "NAME",
      description = "Print the rows of this lookup table instead of the state.")
  private String table;

  public StateCommand(PrintStream out, ClusterOptions cluster) {
    this.json = new JsonLines(out);
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws InterruptedException {
    return cluster.run(
        client -> {
          var settings = stage.settingsIn(stage.pipelineIn(cluster, client));
          try {
            kafka.read(
                settings,
                cluster,
                reader -> {
                  if (table == null) {
                    show(reader, settings.stage());
                  } else {
                    showTable(reader, settings.stage());
                  }
                });
          } catch (OutOfMemoryError full) {
            throw new IOException(
                (table == null ? "a partition's state" : "the table")
                    + " is too large for this command; select a single entry with --key",
                full);
          }
          if (json.count() == 0) {
            var what = table == null ? "the state" : "the table";
            cluster.note(key == null ? what + " is empty" : what + " has no key '" + key + "'");
          }
          return ExitCode.OK;
        });
  }

  private Predicate<byte[]> wantedKeys() {
    return key == null ? _ -> true : new WantedKey(key);
  }

  private static List<String> tableNames(WorkerSettings.Stage settings) {
    return settings.lookupTables().stream().map(LookupTableSettings::name).toList();
  }

  private void showTable(TopicReader reader, WorkerSettings.Stage settings) throws IOException {
    var name =
        settings.lookupTables().stream()
            .filter(candidate -> candidate.name().equals(table))
            .map(LookupTableSettings::topic)
            .findFirst()
            .orElseThrow(
                () ->
                    new IOException(
                        "stage %s has no lookup table '%s'; its tables are %s"
                            .formatted(stage.name(), table, tableNames(settings))));
    var topic =
        reader
            .describe(name)
            .orElseThrow(
                () ->
                    new IOException(
                        "the topic %s does not exist, or --bootstrap-server points to a different Kafka cluster"
                            .formatted(name)));
    var rows = new TableRows(wantedKeys());
    for (var range : reader.ranges(topic, _ -> 0, null)) {
      reader.read(range, rows::apply);
    }
    rows.write(json::print);
  }

  private void show(TopicReader reader, WorkerSettings.Stage settings) throws IOException {
    var rangesByInput = new TreeMap<String, List<TopicReader.Range>>();
    for (var input : settings.inputs()) {
      var changelog = ChangelogTopics.name(settings.group(), input);
      reader
          .describe(changelog)
          .ifPresentOrElse(
              topic -> rangesByInput.put(input, reader.ranges(topic, _ -> 0, null)),
              () -> cluster.note("there is no changelog " + changelog));
    }
    if (rangesByInput.isEmpty()) {
      if (!settings.lookupTables().isEmpty()) {
        cluster.note("to print a lookup table, add --table with one of " + tableNames(settings));
      }
      throw new IOException(
          ("stage %s has stored no state, or --bootstrap-server points to a different Kafka"
                  + " cluster")
              .formatted(stage.name()));
    }
    for (var input : rangesByInput.entrySet()) {
      // Read one partition at a time, because the state of all workers may not fit in memory.
      for (var range : input.getValue()) {
        var entries = new StateEntries(settings, wantedKeys());
        reader.read(range, record -> entries.apply(input.getKey(), record));
        entries.write(json::print);
      }
    }
  }
}
