package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.RequiredTopic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates missing topics, and adds partitions to those that may grow. It never deletes anything,
 * and never changes the settings of an existing topic.
 *
 * @param created receives the names of the topics that it creates
 */
public record TopicProvisioner(Admin admin, Consumer<TopicWarning> warnings, Set<String> created) {

  private static final Logger LOG = LoggerFactory.getLogger(TopicProvisioner.class);

  /** Brokers that are down count for new topics, but Kafka does not list them. */
  private static final int MAX_STOPPED_BROKERS = 4;

  /** The longest text in Kafka's protocol. */
  private static final int MAX_TEXT_BYTES = Short.MAX_VALUE;

  /** A failed request for a topic, with the permission that the request needs. */
  public record TopicFailure(Operation operation, Exception cause) {

    public enum Operation {
      DESCRIBE("Describe"),
      CREATE("Create"),
      ALTER("Alter");

      public final String permission;

      Operation(String permission) {
        this.permission = permission;
      }
    }

    public boolean isNotAuthorized() {
      return AdminErrorClassifier.isNotAuthorized(cause);
    }
  }

  /**
   * @param described the existing topics
   * @param failures the topics that could not be described; receives the failures of this method
   *     and loses created topics. After a timeout the result is unknown, and a topic stays missing.
   * @return topics that received additional partitions
   */
  public List<PartitionIncrease> provision(
      Collection<RequiredTopic> managed,
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures,
      int brokers) {
    var missing =
        largestByName(managed).values().stream()
            .filter(topic -> failures.containsKey(topic.name()))
            .filter(
                topic -> AdminErrorClassifier.isMissingTopic(failures.get(topic.name()).cause()))
            .toList();
    if (!missing.isEmpty()) {
      create(missing, described, failures, brokers);
    }
    var growing = new HashMap<String, NewPartitions>();
    for (var topic : managed) {
      var existing = described.get(topic.name());
      if (existing == null || existing.partitions().size() >= topic.partitions()) {
        continue;
      }
      if (topic.mayGrow()) {
        growing.merge(
            topic.name(),
            NewPartitions.increaseTo(topic.partitions()),
            (a, b) -> a.totalCount() >= b.totalCount() ? a : b);
      } else {
        warnings.accept(TopicWarning.fewerPartitions(topic, existing.partitions().size()));
      }
    }
    return growing.isEmpty() ? List.of() : addPartitions(growing, described, failures);
  }

  /** If two pipelines share a topic, the larger number of partitions counts. */
  private static Map<String, RequiredTopic> largestByName(Collection<RequiredTopic> managed) {
    var byName = new HashMap<String, RequiredTopic>();
    for (var topic : managed) {
      byName.merge(topic.name(), topic, (a, b) -> a.partitions() >= b.partitions() ? a : b);
    }
    return byName;
  }

  /**
   * Asks for the stated replication factor and the operator's defaults, and for less only after
   * Kafka has refused them.
   */
  private void create(
      List<RequiredTopic> missing,
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures,
      int brokers) {
    var defaults = new BrokerDefaults(admin, missing.get(0).name());
    var retention = new RetentionInheritance(admin, missing, defaults);
    var requests = new ArrayList<TopicRequest>();
    for (var topic : missing) {
      if (!fitsIntoARequest(topic)) {
        var tooLong = "a name or value in its settings has more than " + MAX_TEXT_BYTES + " bytes";
        recordFailure(topic.name(), new InvalidConfigurationException(tooLong), failures);
      } else if (retention.isDecided(topic)) {
        requests.add(TopicRequest.of(topic, topic.replicationFactor(), retention, defaults));
      }
    }
    while (!requests.isEmpty()) {
      var asked = List.copyOf(requests);
      requests.clear();
      var results = send(asked);
      for (var request : asked) {
        var topic = request.topic();
        var failure = results.failed().get(topic.name());
        if (failure == null) {
          failures.remove(topic.name());
          reportCreated(request, retention);
          continue;
        }
        Optional<TopicRequest> next = Optional.empty();
        if (AdminErrorClassifier.isRefusedReplicationFactor(failure)) {
          int least = Math.max(Math.max(1, brokers), replicasOfInputs(topic, described, failures));
          int fewer =
              Math.max(least, Math.min(request.replicas() - 1, brokers + MAX_STOPPED_BROKERS));
          if (fewer < request.replicas()) {
            next = Optional.of(TopicRequest.of(topic, fewer, retention, defaults));
          }
        } else if (AdminErrorClassifier.isRejectedRequest(failure)) {
          next = request.withFewerDefaults();
        }
        next.ifPresentOrElse(requests::add, () -> recordFailure(topic.name(), failure, failures));
      }
    }
  }

  /**
   * The highest replication factor among the pipeline's existing inputs. If Kafka refuses it,
   * brokers are still registering. An input whose description has timed out may have any.
   */
  private static int replicasOfInputs(
      RequiredTopic topic,
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures) {
    int most = 0;
    for (var input : topic.pipelineInputs()) {
      if (described.containsKey(input)) {
        // A partition lists additional replicas while it is reassigned.
        var sizes =
            described.get(input).partitions().stream().mapToInt(one -> one.replicas().size());
        most = Math.max(most, sizes.min().orElse(0));
      } else if (failures.containsKey(input)
          && AdminErrorClassifier.isTimeout(failures.get(input).cause())) {
        return topic.replicationFactor();
      }
    }
    return most;
  }

  /** A text that the client cannot serialize ends its thread, and so the polls of all pipelines. */
  private static boolean fitsIntoARequest(RequiredTopic topic) {
    return Stream.concat(topic.config().keySet().stream(), topic.config().values().stream())
        .allMatch(text -> text.getBytes(StandardCharsets.UTF_8).length <= MAX_TEXT_BYTES);
  }

  private PartialResults<String, Void> send(List<TopicRequest> requests) {
    var topics =
        requests.stream()
            .map(TopicRequest::toNewTopic)
            .collect(Collectors.toMap(NewTopic::name, topic -> topic));
    return new BoundedRequests(
            name -> 1 + topics.get(name).numPartitions() + topics.get(name).configs().size(),
            names -> admin.createTopics(names.stream().map(topics::get).toList()).values())
        .send(topics.keySet());
  }

  private void reportCreated(TopicRequest request, RetentionInheritance retention) {
    var topic = request.topic();
    int replicas = request.replicas();
    LOG.atInfo()
        .addKeyValue("topic", topic.name())
        .addKeyValue("partitions", topic.partitions())
        .addKeyValue("replicas", replicas)
        .log("created topic");
    created.add(topic.name());
    if (replicas < topic.replicationFactor()) {
      warnings.accept(TopicWarning.fewerReplicas(topic, replicas));
    }
    retention
        .refusalFor(topic)
        .ifPresent(cause -> warnings.accept(TopicWarning.defaultRetention(topic, cause)));
    if (topic.holdsDeadLetters()) {
      Stream.of(TopicConfigs.RETENTION, TopicConfigs.SIZE_LIMIT)
          .filter(request::omits)
          .findFirst()
          .ifPresent(refused -> warnings.accept(TopicWarning.expiringDeadLetters(topic, refused)));
    } else if (request.omits(TopicConfigs.RETENTION)) {
      warnings.accept(TopicWarning.defaultRetention(topic, "Kafka refused the inputs' retention"));
    } else {
      retention.growthWarningFor(topic).ifPresent(warnings);
    }
    if (request.omits(TopicRequest.MIN_IN_SYNC)) {
      warnings.accept(TopicWarning.defaultInSyncReplicas(topic));
    }
  }

  private static void recordFailure(
      String topic, Exception failure, Map<String, TopicFailure> failures) {
    if (AdminErrorClassifier.isExistingTopic(failure)) {
      failures.remove(topic);
    } else if (AdminErrorClassifier.isRejectedRequest(failure)
        || AdminErrorClassifier.isNotAuthorized(failure)) {
      failures.put(topic, new TopicFailure(TopicFailure.Operation.CREATE, failure));
    } else {
      LOG.atInfo()
          .addKeyValue("topic", topic)
          .log(
              "cannot create the topic because of a transient error; retrying: {}",
              AdminErrorClassifier.messageOf(failure));
    }
  }

  private List<PartitionIncrease> addPartitions(
      Map<String, NewPartitions> growing,
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures) {
    var results =
        new BoundedRequests(
                name -> growing.get(name).totalCount(),
                names ->
                    admin
                        .createPartitions(
                            names.stream().collect(Collectors.toMap(name -> name, growing::get)))
                        .values())
            .send(growing.keySet());
    var increases = new ArrayList<PartitionIncrease>();
    for (var topic : growing.keySet()) {
      var from = described.get(topic).partitions().size();
      var to = growing.get(topic).totalCount();
      var log =
          LOG.atWarn().addKeyValue("topic", topic).addKeyValue("from", from).addKeyValue("to", to);
      var failure = results.failed().get(topic);
      if (failure == null) {
        log.log(
            "added partitions to topic; from now on records with the same key may go to another partition");
        increases.add(new PartitionIncrease(topic, from, to));
      } else {
        log.log("cannot add partitions to the topic: {}", AdminErrorClassifier.messageOf(failure));
        failures.put(topic, new TopicFailure(TopicFailure.Operation.ALTER, failure));
      }
    }
    return increases;
  }
}
