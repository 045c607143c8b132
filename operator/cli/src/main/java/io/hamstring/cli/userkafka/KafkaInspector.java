package io.hamstring.cli.userkafka;

import io.hamstring.cli.userkafka.KafkaContents.Group;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.kafka.admin.CurrentBrokers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads topics and groups from the user's Kafka, and explains failures. It changes nothing. */
final class KafkaInspector implements AutoCloseable {

  private static final String TIMEOUT_MILLIS = "15000";

  /**
   * Kafka's internal topics and the broker settings for their replication factors, whose defaults
   * require 3 brokers.
   */
  private static final Map<String, String> INTERNAL_TOPICS =
      Map.of(
          "__consumer_offsets", "offsets.topic.replication.factor",
          "__transaction_state", "transaction.state.log.replication.factor");

  private final KafkaConnection kafka;
  private Admin admin;

  KafkaInspector(KafkaConnection kafka) throws IOException {
    this.kafka = kafka;
    try {
      admin = Admin.create(clientSettings());
    } catch (KafkaException e) {
      throw new IOException(
          "cannot connect to Kafka at %s: %s; check --kafka, and the certificates in spec.kafka"
              .formatted(kafka, (e.getCause() == null ? e : e.getCause()).getMessage()),
          e);
    }
  }

  private Map<String, Object> clientSettings() {
    return kafka.clientSettings(
        Map.of(
            "client.id", "hamstring-local-run",
            "request.timeout.ms", TIMEOUT_MILLIS,
            "default.api.timeout.ms", TIMEOUT_MILLIS));
  }

  /**
   * Replaces the admin client with one that avoids brokers that are cut off from the controller. As
   * a group coordinator, such a broker can report a group as empty although it is in use.
   */
  void bypassStaleBrokers() throws IOException {
    try {
      var current = CurrentBrokers.connect(clientSettings());
      admin.close(Duration.ZERO);
      admin = current;
    } catch (KafkaException e) {
      throw new IOException("Kafka at " + kafka + " " + explain(e, "the cluster"), e);
    }
  }

  String clusterId() throws IOException, InterruptedException {
    return await(admin.describeCluster().clusterId(), "the cluster");
  }

  /** Fails if Kafka cannot create its topics for offsets and transactions. */
  void requireEnoughBrokers() throws IOException, InterruptedException {
    var brokers = await(admin.describeCluster().nodes(), "the cluster");
    var broker =
        new ConfigResource(ConfigResource.Type.BROKER, brokers.iterator().next().idString());
    var config =
        awaitUnless(
            AuthorizationException.class,
            admin.describeConfigs(List.of(broker)).values().get(broker),
            "the broker's settings");
    for (var topic : INTERNAL_TOPICS.entrySet()) {
      int replicas =
          config
              .map(all -> all.get(topic.getValue()))
              .map(entry -> entry.value())
              .map(Integer::parseInt)
              .orElse(1);
      if (replicas > brokers.size() && partitions(List.of(topic.getKey())).isEmpty()) {
        throw new IOException(
            ("Kafka at %s cannot create %s: %s is %d, but the number of brokers is %d. For a single"
                    + " broker, set offsets.topic.replication.factor,"
                    + " transaction.state.log.replication.factor and"
                    + " transaction.state.log.min.isr to 1")
                .formatted(kafka, topic.getKey(), topic.getValue(), replicas, brokers.size()));
      }
    }
  }

  KafkaContents contents(Collection<String> topics, Collection<String> groups)
      throws IOException, InterruptedException {
    var found = new HashMap<String, Group>();
    for (var name : groups) {
      found.put(name, group(name));
    }
    var partitions = partitions(topics);
    return new KafkaContents(
        offsets(partitions, OffsetSpec.earliest()),
        offsets(partitions, OffsetSpec.latest()),
        found);
  }

  Group group(String name) throws IOException, InterruptedException {
    var what = "the group " + name;
    var members =
        awaitUnless(
                GroupIdNotFoundException.class,
                admin.describeConsumerGroups(List.of(name)).describedGroups().get(name),
                what)
            .stream()
            .flatMap(group -> group.members().stream())
            .map(member -> member.clientId() + " at " + member.host().replaceFirst("^/", ""))
            .sorted()
            .toList();
    var offsets = new HashMap<TopicPartition, Long>();
    await(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata(), what)
        .forEach(
            (partition, offset) -> {
              if (offset != null) {
                offsets.put(partition, offset.offset());
              }
            });
    return new Group(members, offsets);
  }

  private List<TopicPartition> partitions(Collection<String> topics)
      throws IOException, InterruptedException {
    var partitions = new ArrayList<TopicPartition>();
    for (var topic : admin.describeTopics(topics).topicNameValues().entrySet()) {
      var name = topic.getKey();
      awaitUnless(UnknownTopicOrPartitionException.class, topic.getValue(), "the topic " + name)
          .stream()
          .flatMap(description -> description.partitions().stream())
          .forEach(info -> partitions.add(new TopicPartition(name, info.partition())));
    }
    return partitions;
  }

  private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, OffsetSpec which)
      throws IOException, InterruptedException {
    var request = new HashMap<TopicPartition, OffsetSpec>();
    partitions.forEach(partition -> request.put(partition, which));
    var offsets = new HashMap<TopicPartition, Long>();
    await(admin.listOffsets(request).all(), "the topic offsets")
        .forEach((partition, info) -> offsets.put(partition, info.offset()));
    return offsets;
  }

  /** Waits for Kafka's response, and returns empty if it is the {@code expected} error. */
  private <T> Optional<T> awaitUnless(
      Class<? extends KafkaException> expected, KafkaFuture<T> answer, String what)
      throws IOException, InterruptedException {
    try {
      return Optional.of(await(answer, what));
    } catch (IOException e) {
      if (expected.isInstance(e.getCause())) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private <T> T await(KafkaFuture<T> answer, String what) throws IOException, InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IOException("Kafka at " + kafka + " " + explain(e.getCause(), what), e.getCause());
    }
  }

  private static String explain(Throwable failure, String what) {
    if (failure instanceof TimeoutException) {
      return ("did not respond to a request for %s; check the address and port, that Kafka is"
                  + " running, that this machine can reach its")
              .formatted(what)
          + " advertised.listeners, and that spec.kafka.tls and spec.kafka.authentication match"
          + " this listener";
    }
    if (failure instanceof AuthenticationException) {
      return ("rejected the connection (%s); check spec.kafka.tls, spec.kafka.authentication and"
                  + " their")
              .formatted(failure.getMessage())
          + " Secrets";
    }
    return failure instanceof AuthorizationException
        ? "denied access to %s; grant the pipeline's user the Read permission on it".formatted(what)
        : "cannot describe %s: %s".formatted(what, failure.getMessage());
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
