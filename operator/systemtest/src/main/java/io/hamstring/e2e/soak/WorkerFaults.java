package io.hamstring.e2e.soak;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.e2e.scale.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Injects faults into one worker. The faults never end the worker's process, so that any resource
 * leak accumulates.
 */
record WorkerFaults(WatchedPod worker, Admin admin, String bootstrapServers) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /**
   * Causes the fault with this number, and waits until the worker has noticed it and commits again.
   */
  void cause(int number) {
    var before = worker.report();
    var group = Incarnation.consumerGroup(before.namespace(), before.pipeline(), before.stage());
    switch (number % 12) {
      case 1, 5, 9 -> borrowPartitions(group, before.partitions().getFirst().topic());
      // Fence the producer rarely, in only one of twelve faults. After being fenced three times in
      // five minutes, a worker would suspect that another worker uses its ID, and pause.
      case 2 -> join(admin.fenceProducers(List.of(before.transactionalId())).all());
      default -> removeFromGroup(group, before.instanceId());
    }
    await(
        "a reaction",
        now ->
            recoveries(now) > recoveries(before)
                || now.rebalances().count() > before.rebalances().count());
    long records = worker.report().counters().recordsIn();
    await(
        "a commit",
        now ->
            now.recovery() == null
                && now.counters().recordsIn() > records
                && now.partitions().size() >= before.partitions().size());
  }

  static long recoveries(WorkerReport report) {
    return report.counters().recoveries().values().stream().mapToLong(Long::longValue).sum();
  }

  private void await(String what, Predicate<WorkerReport> condition) {
    Waiting.until(
        what + " of " + worker.name(), POLL_INTERVAL, () -> condition.test(worker.report()));
  }

  private void removeFromGroup(String group, String instanceId) {
    var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove(instanceId)));
    join(admin.removeMembersFromConsumerGroup(group, member).all());
  }

  /**
   * Joins the group with an extra consumer, waits until it is assigned partitions, and closes it
   * without committing.
   */
  private void borrowPartitions(String group, String topic) {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            bootstrapServers,
            "group.id",
            group,
            "group.protocol",
            "consumer",
            "enable.auto.commit",
            false);
    try (var member =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      member.subscribe(List.of(topic));
      Waiting.until(
          "partitions of " + topic,
          Duration.ZERO,
          () -> {
            member.poll(POLL_INTERVAL);
            return !member.assignment().isEmpty();
          });
    }
  }

  private static void join(KafkaFuture<Void> call) {
    call.toCompletionStage().toCompletableFuture().join();
  }
}
