package io.hamstring.cli.userkafka;

import io.hamstring.cli.validation.ConfigEntries;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.cli.watch.RunStart;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.KafkaAccess.Credentials;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * The user's Kafka cluster, with a snapshot of the pipeline's topics and groups from before the
 * run.
 */
public final class UserKafka implements AutoCloseable {

  /**
   * How long to wait for the run's workers to leave their groups. The operator needs a moment to
   * remove a worker that was killed shortly before the end.
   */
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration LEAVE_INTERVAL = Duration.ofMillis(200);

  private final Pipeline pipeline;
  private final KafkaConnection asOperator;
  private final KafkaConnection asWorker;
  private final KafkaInspector inspector;
  private OwnOffsets ownOffsets;
  private KafkaContents before;

  /**
   * Prepares clients with the credentials of a pipeline.
   *
   * @throws IOException if {@code entries} lacks a credential, or one is unusable
   */
  public UserKafka(Pipeline pipeline, ConfigEntries entries) throws IOException {
    this.pipeline = pipeline;
    asOperator = connection(pipeline.access().operator(), entries);
    asWorker = connection(pipeline.access().workers(), entries);
    inspector = new KafkaInspector(asOperator);
  }

  private KafkaConnection connection(Credentials credentials, ConfigEntries entries)
      throws IOException {
    var contents = new HashMap<String, String>();
    for (var file : credentials.files().entrySet()) {
      var key = file.getValue();
      var missing =
          ("%s refers to key '%s' of %s, which the pipeline file does not define in namespace"
                  + " '%s'; add it to the file after a '---' separator")
              .formatted(key.field(), key.key(), key.source(), pipeline.namespace());
      contents.put(
          file.getKey(),
          entries.text(key.source(), key.key()).orElseThrow(() -> new IOException(missing)));
    }
    var security = new HashMap<>(pipeline.access().operatorClient());
    security.putAll(credentials.security().clientSettings(contents::get));
    return new KafkaConnection(pipeline.kafka().bootstrapServers(), security);
  }

  /** The connection with the operator's credentials, used to read offsets and results. */
  public KafkaConnection asOperator() {
    return asOperator;
  }

  /** The connection with the workers' credentials, used for input and state. */
  public KafkaConnection asWorker() {
    return asWorker;
  }

  /**
   * Reads the pipeline's groups and topics before the run changes anything, and returns the
   * problems found. Call it once, before {@link #start} and {@link #rememberOffsets}.
   *
   * @param memory the directory in which runs store their final offsets
   * @param out receives a line for each group and topic that the run will use
   */
  public Objections inspect(
      Path memory,
      Collection<String> fedTopics,
      Collection<String> confirmedGroups,
      Consumer<String> out)
      throws IOException, InterruptedException {
    ownOffsets = new OwnOffsets(memory, inspector.clusterId());
    inspector.bypassStaleBrokers();
    inspector.requireEnoughBrokers();
    before = inspector.contents(PipelineSettings.of(pipeline).allTopics(), groups());
    var usage = new KafkaUsage(pipeline, before, ownOffsets, fedTopics, confirmedGroups);
    usage.lines().forEach(out);
    return usage.objections();
  }

  /**
   * The offsets at which the run begins. Call it when the workers are ready, and before input is
   * written.
   */
  public RunStart start() throws IOException, InterruptedException {
    var positions = new HashMap<String, Map<TopicPartition, Long>>();
    for (var stage : pipeline.stages()) {
      var offsets =
          new HashMap<>(
              pipeline.kafka().offsetReset() == OffsetReset.LATEST
                  ? inspector.contents(stage.inputTopics(), List.of()).ends()
                  : before.firstOffsets());
      offsets.putAll(before.groups().get(stage.group()).offsets());
      offsets.keySet().removeIf(partition -> !stage.inputTopics().contains(partition.topic()));
      positions.put(stage.name(), offsets);
    }
    return new RunStart(before.ends(), positions);
  }

  /**
   * Stores the groups' offsets, so that the next run can continue without confirmation. Call it
   * when all workers have stopped.
   */
  public void rememberOffsets() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LEAVE_TIMEOUT.toNanos();
    for (var name : groups()) {
      var others = before.groups().get(name).members();
      var group = inspector.group(name);
      while (!others.containsAll(group.members()) && System.nanoTime() - deadline < 0) {
        Thread.sleep(LEAVE_INTERVAL.toMillis());
        group = inspector.group(name);
      }
      // Store the offsets only if the group is empty. Otherwise another application may have
      // committed some of them.
      if (group.members().isEmpty()) {
        ownOffsets.remember(name, group.offsets());
      }
    }
  }

  private List<String> groups() {
    return pipeline.stages().stream().map(PipelineStage::group).toList();
  }

  @Override
  public void close() {
    inspector.close();
  }
}
