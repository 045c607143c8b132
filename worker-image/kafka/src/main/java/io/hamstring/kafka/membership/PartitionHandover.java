package io.hamstring.kafka.membership;

import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains a partition with traffic for a worker in a canary trial. Kafka may assign the worker no
 * partitions or only idle ones, in which case it could not prove that it works.
 *
 * <p>Kafka's assignors are sticky, so this class removes the owner of a busy partition from the
 * group. These removals do not count as lost memberships.
 *
 * @param admins creates a client for each call
 */
public record PartitionHandover(Supplier<Admin> admins, String group, Duration timeout) {

  private static final Logger LOG = LoggerFactory.getLogger(PartitionHandover.class);

  /**
   * The group's offset in a partition, and the partition's last stable offset and high watermark.
   */
  public record Offsets(long committed, long stable, long end) {

    /**
     * Whether readable records remain. It compares with the last stable offset, because workers
     * commit past transaction markers but cannot read past an open transaction.
     */
    public boolean hasBacklog() {
      return committed < stable;
    }
  }

  /** The offsets of each partition of these topics. Empty if the brokers do not answer. */
  public Optional<Map<Partition, Offsets>> activity(List<String> topics) {
    return call(
        admin -> {
          var committed =
              new HashMap<>(
                  await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
          committed
              .entrySet()
              .removeIf(
                  entry -> entry.getValue() == null || !topics.contains(entry.getKey().topic()));
          var latest = new HashMap<TopicPartition, OffsetSpec>();
          committed.keySet().forEach(partition -> latest.put(partition, OffsetSpec.latest()));
          var readCommitted = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
          var stable = await(admin.listOffsets(latest, readCommitted).all());
          var ends = await(admin.listOffsets(latest).all());
          return committed.entrySet().stream()
              .collect(
                  Collectors.toMap(
                      entry -> KafkaTypeConverter.fromKafka(entry.getKey()),
                      entry ->
                          new Offsets(
                              entry.getValue().offset(),
                              stable.get(entry.getKey()).offset(),
                              ends.get(entry.getKey()).offset())));
        });
  }

  /**
   * Removes the owner of a partition from the group, unless a rebalance is in progress. Kafka then
   * assigns partitions to the canary worker, while the removed worker aborts its transaction and
   * rejoins.
   */
  public void removeOwnerOf(Partition partition) {
    call(
        admin -> {
          var description = await(admin.describeConsumerGroups(List.of(group)).all()).get(group);
          var owners =
              description.members().stream()
                  .filter(
                      member ->
                          member
                              .assignment()
                              .topicPartitions()
                              .contains(KafkaTypeConverter.toKafka(partition)))
                  .flatMap(member -> member.groupInstanceId().stream())
                  .map(MemberToRemove::new)
                  .toList();
          if (description.groupState() == GroupState.STABLE && !owners.isEmpty()) {
            var options = new RemoveMembersFromConsumerGroupOptions(owners);
            options.reason("a new version needs a partition for its trial");
            await(admin.removeMembersFromConsumerGroup(group, options).all());
            LOG.info(
                "taking over {} from its current owner for the canary trial of the new"
                    + " version",
                partition);
          }
          return owners;
        });
  }

  private <T> Optional<T> call(Function<Admin, T> request) {
    Admin admin = null;
    try {
      admin = admins.get();
      return Optional.of(request.apply(admin));
    } catch (KafkaException | KafkaCallException failed) {
      LOG.warn("cannot acquire a partition for the canary trial: {}", failed.toString());
      return Optional.empty();
    } finally {
      if (admin != null) {
        AdminClients.close(admin);
      }
    }
  }

  private <T> T await(Future<T> answer) {
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      throw new KafkaException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new KafkaException(interrupted);
    }
  }
}
