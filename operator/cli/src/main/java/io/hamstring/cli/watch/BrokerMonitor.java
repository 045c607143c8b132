package io.hamstring.cli.watch;

import io.hamstring.cli.view.RunPage;
import io.hamstring.cli.watch.PipelineProgressSnapshot.End;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Reads the progress of the stages from the broker. Not thread-safe. */
public final class BrokerMonitor implements AutoCloseable {

  // Kafka's default of one minute is too long for a display.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  /** A call can need several consecutive responses from a slow broker. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final Admin admin;

  public BrokerMonitor(String bootstrapServers) {
    this(KafkaConnection.plaintext(bootstrapServers));
  }

  public BrokerMonitor(KafkaConnection kafka) {
    admin =
        Admin.create(
            kafka.clientSettings(
                Map.of(
                    "client.id",
                    "hamstring-local-run",
                    "request.timeout.ms",
                    String.valueOf(REQUEST_TIMEOUT.toMillis()),
                    "default.api.timeout.ms",
                    String.valueOf(CALL_TIMEOUT.toMillis()))));
  }

  /**
   * Reads the current offsets. Topics that do not exist are ignored.
   *
   * @throws KafkaException if the broker does not respond
   */
  public PipelineProgressSnapshot poll(List<Stage> stages, Set<String> otherTopics)
      throws InterruptedException {
    try {
      var topics = new HashSet<>(otherTopics);
      stages.forEach(
          stage -> {
            topics.addAll(stage.inputs());
            topics.addAll(stage.outputTopics(reader -> true));
          });
      var partitions = partitions(topics);
      var committed = committed(stages, offset -> OptionalLong.of(offset.offset()));
      var stable = offsets(partitions, IsolationLevel.READ_COMMITTED);
      var ends = offsets(partitions, IsolationLevel.READ_UNCOMMITTED);
      var both = new HashMap<TopicPartition, End>();
      for (var partition : partitions) {
        both.put(partition, new End(ends.get(partition).offset(), stable.get(partition).offset()));
      }
      return new PipelineProgressSnapshot(both, committed);
    } catch (ExecutionException e) {
      throw new KafkaException("cannot read offsets from the broker", e.getCause());
    }
  }

  /**
   * Reads the times that the stages of a sorted chain have committed, by stage and partition.
   *
   * @throws KafkaException if the broker does not respond
   */
  public Map<String, Map<TopicPartition, Long>> times(List<Stage> stages)
      throws InterruptedException {
    try {
      return committed(stages, offset -> TimeMark.in(offset.metadata()));
    } catch (ExecutionException e) {
      throw new KafkaException("cannot read offsets from the broker", e.getCause());
    }
  }

  /**
   * Waits until a pipeline has processed all records.
   *
   * @return the remaining work if nothing changes for {@code stallTimeout}; otherwise empty
   */
  public Optional<String> awaitCompletion(PipelineSettings pipeline, Duration stallTimeout)
      throws InterruptedException {
    var stages = pipeline.stages();
    var completionDetector = new CompletionDetector(stages, stallTimeout);
    var lastAnswer = Instant.now();
    while (true) {
      try {
        var snapshot = poll(stages, Set.of(pipeline.auditTopic()));
        lastAnswer = Instant.now();
        switch (completionDetector.update(snapshot, true, lastAnswer)) {
          case COMPLETED -> {
            return Optional.empty();
          }
          case STALLED -> {
            return Optional.of(completionDetector.describeRemainingWork());
          }
          case WORKING -> {}
        }
      } catch (KafkaException unavailable) {
        if (Duration.between(lastAnswer, Instant.now()).compareTo(stallTimeout) > 0) {
          throw unavailable;
        }
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
  }

  /**
   * Waits until the transactions that are open now in a pipeline's topics have ended. Until then,
   * they hide the committed records behind them.
   *
   * @return the offsets after that
   * @throws IOException if a transaction is still open after {@code timeout}
   */
  public PipelineProgressSnapshot awaitOpenTransactions(PipelineSettings pipeline, Duration timeout)
      throws InterruptedException, IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    var topics = new HashSet<>(pipeline.writtenTopics());
    topics.add(pipeline.auditTopic());
    var ends = poll(pipeline.stages(), topics).logEnds();
    while (true) {
      var snapshot = poll(pipeline.stages(), topics);
      var open =
          snapshot.ends().entrySet().stream()
              .filter(end -> end.getValue().lastStable() < ends.getOrDefault(end.getKey(), 0L))
              .map(end -> end.getKey().toString())
              .sorted()
              .toList();
      if (open.isEmpty()) {
        return snapshot;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "an open transaction hides records in %s from the audit; stop its producer"
                .formatted(String.join(", ", open)));
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
  }

  /** Notes on the page which worker has which partition, according to the consumer groups. */
  public void addAssignments(List<Stage> stages, RunPage page, double second)
      throws InterruptedException {
    var groups = admin.describeConsumerGroups(stages.stream().map(Stage::group).toList());
    for (var stage : stages) {
      try {
        for (var member : groups.describedGroups().get(stage.group()).get().members()) {
          var worker = workerName(member.clientId());
          member
              .assignment()
              .topicPartitions()
              .forEach(partition -> page.add(stage.name(), partition, worker, second));
        }
        page.addPoll(stage.name(), second);
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof GroupIdNotFoundException) {
          // Nobody has the partitions of this stage now.
          page.addPoll(stage.name(), second);
        }
      }
    }
  }

  /** The pod of a worker with the client id {@code hamstring_NAMESPACE_POD_START}. */
  private static String workerName(String clientId) {
    var parts = clientId.split("_");
    return parts.length < 4
        ? clientId
        : parts[2] + (parts[3].equals("1") ? "" : " (start " + parts[3] + ")");
  }

  @Override
  public void close() {
    admin.close(Duration.ofSeconds(2));
  }

  private List<TopicPartition> partitions(Set<String> topics)
      throws InterruptedException, ExecutionException {
    var existing = new HashSet<>(admin.listTopics().names().get());
    existing.retainAll(topics);
    var partitions = new ArrayList<TopicPartition>();
    for (var topic : admin.describeTopics(existing).allTopicNames().get().values()) {
      topic
          .partitions()
          .forEach(info -> partitions.add(new TopicPartition(topic.name(), info.partition())));
    }
    return partitions;
  }

  private Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> offsets(
      List<TopicPartition> partitions, IsolationLevel isolation)
      throws InterruptedException, ExecutionException {
    var latest = new HashMap<TopicPartition, OffsetSpec>();
    partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
    return admin.listOffsets(latest, new ListOffsetsOptions(isolation)).all().get();
  }

  private Map<String, Map<TopicPartition, Long>> committed(
      List<Stage> stages, Function<OffsetAndMetadata, OptionalLong> part)
      throws InterruptedException, ExecutionException {
    var specs = new HashMap<String, ListConsumerGroupOffsetsSpec>();
    stages.forEach(stage -> specs.put(stage.group(), new ListConsumerGroupOffsetsSpec()));
    var result = admin.listConsumerGroupOffsets(specs);
    var committed = new HashMap<String, Map<TopicPartition, Long>>();
    for (var stage : stages) {
      var offsets = new HashMap<TopicPartition, Long>();
      result
          .partitionsToOffsetAndMetadata(stage.group())
          .get()
          .forEach(
              (partition, offset) -> {
                if (offset != null) {
                  part.apply(offset).ifPresent(value -> offsets.put(partition, value));
                }
              });
      committed.put(stage.name(), offsets);
    }
    return committed;
  }
}
