package io.hamstring.kafka.library;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.admin.CurrentBrokers;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.config.LoginSpeed;
import io.hamstring.kafka.config.SecretFiles;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.partition.GroupOffset;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a library application's group offsets back to the offsets stored in its restored database.
 */
public record DatabaseResume(Admin admin, WorkerSettings.Stage stage, OffsetStoringProcessor sink) {

  private static final Logger LOG = LoggerFactory.getLogger("io.hamstring.worker.recovery");

  /**
   * Returns a step to run before each group join. The step moves the group's offsets back to those
   * stored in the database. After its first success, it does nothing.
   */
  public static Runnable once(WorkerSettings settings, OffsetStoringProcessor sink) {
    var isDone = new AtomicBoolean();
    return () -> {
      if (!isDone.get()) {
        runBeforeJoin(settings, sink);
        isDone.set(true);
      }
    };
  }

  private static void runBeforeJoin(WorkerSettings settings, OffsetStoringProcessor sink) {
    try {
      var offsets = run(settings, sink, false);
      LOG.warn(
          "consumer group {} resumed from the offsets stored in the database {}; remove"
              + " continueFromDatabaseAtStart() or hamstring.continue-from-database now, or this"
              + " is repeated on every startup without confirmation",
          settings.stage().group(),
          offsets.isEmpty()
              ? "with no offset changes, because no records are missing from the database"
              : "at " + offsets);
    } catch (ProcessorUnavailableException | IllegalStateException | KafkaException refused) {
      throw new KafkaCallException(
          FailureKind.PROCESSOR_UNAVAILABLE,
          "cannot continue from the database yet: " + refused.getMessage(),
          refused);
    }
  }

  /**
   * Moves the offsets and returns the new ones. If any partition cannot be resumed, no offset is
   * changed.
   */
  public static SortedMap<Partition, Long> run(
      WorkerSettings settings, OffsetStoringProcessor sink, boolean isDryRun)
      throws ProcessorUnavailableException {
    try (var admin = connect(settings)) {
      return new DatabaseResume(admin, settings.stage(), sink).move(isDryRun);
    }
  }

  /**
   * Connects with the application's client settings. Bypasses stale brokers, because a stale
   * coordinator's offsets could hide missing records.
   */
  private static Admin connect(WorkerSettings settings) {
    var incarnation = new Incarnation("library", "library", "library", "resume", 1);
    var memory = new MemoryBudget(Runtime.getRuntime().maxMemory());
    var properties =
        new ClientProperties(settings, incarnation, new SecretFiles(Path.of("")), memory);
    properties.allowTokenSource();
    // Allow for a slow login, because there is no second attempt.
    return CurrentBrokers.connect(properties.with(new LoginSpeed(true)).admin());
  }

  private SortedMap<Partition, Long> move(boolean isDryRun) throws ProcessorUnavailableException {
    var committed = committed();
    var positions = new ArrayList<InputPosition>();
    committed.forEach(
        (partition, stored) ->
            positions.add(
                GroupOffset.inputPosition(
                    stage.group(),
                    partition,
                    stored.offset(),
                    OffsetMetadata.parse(stored.metadata()))));
    var offsets = new TreeMap<Partition, Long>();
    var commits = new HashMap<TopicPartition, OffsetAndMetadata>();
    for (var gap : sink.findGaps(positions)) {
      var stored = committed.get(gap.partition());
      long offset = Math.min(stored.offset(), resumeOffset(gap));
      offsets.put(gap.partition(), offset);
      commits.put(
          KafkaTypeConverter.toKafka(gap.partition()),
          new OffsetAndMetadata(offset, ReplayMetadata.resumed(stored.metadata(), offset)));
    }
    if (!isDryRun && !commits.isEmpty()) {
      commit(commits);
    }
    return offsets;
  }

  private Map<Partition, OffsetAndMetadata> committed() {
    var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
    var committed = new TreeMap<Partition, OffsetAndMetadata>();
    await(admin.listConsumerGroupOffsets(stage.group(), stable).partitionsToOffsetAndMetadata())
        .forEach(
            (partition, stored) -> {
              if (stored != null && stage.inputs().contains(partition.topic())) {
                committed.put(KafkaTypeConverter.fromKafka(partition), stored);
              }
            });
    return committed;
  }

  private long resumeOffset(DeliveryGap gap) {
    if (gap.resumeOffset().isEmpty()) {
      throw new IllegalStateException(
          ("the database has no row for %s, and Kafka does not have the offset at which the group"
                  + " began; restore the sink's tables too, or set that offset with Kafka's tools")
              .formatted(gap.partition()));
    }
    long offset = gap.resumeOffset().getAsLong();
    var partition = KafkaTypeConverter.toKafka(gap.partition());
    var earliest = admin.listOffsets(Map.of(partition, OffsetSpec.earliest()));
    long start = await(earliest.partitionResult(partition)).offset();
    if (offset < start) {
      throw new IllegalStateException(
          ("the database lacks the offsets %d to %d of %s, and Kafka has deleted them; restore a"
                  + " newer backup, or accept the loss as the manual describes")
              .formatted(offset, start - 1, gap.partition()));
    }
    return offset;
  }

  private void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
    try {
      await(admin.alterConsumerGroupOffsets(stage.group(), offsets).all());
    } catch (KafkaException refused) {
      if (!KafkaErrorClassifier.isUnknownMemberOrGroup(refused)) {
        throw refused;
      }
      throw new IllegalStateException(
          "the group %s has members; stop all instances first".formatted(stage.group()), refused);
    }
  }
}
