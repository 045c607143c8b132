package io.hamstring.kafka.producer;

import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.KafkaCallException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Finds partitions that refuse writes because too few of their replicas are in sync. */
public record InSyncReplicas(Admin admin, AdaptiveTimeout timeout) {

  /**
   * The initial timeout of the admin requests. It is short, because the worker's recovery waits for
   * the response.
   */
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The limit to which the timeout grows for slow brokers. It must allow for five responses,
   * because each check uses a new admin client that has to connect first.
   */
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(16);

  /** Returns a check of the worker's output topics, which uses a new admin client each time. */
  public static Supplier<Optional<String>> shortageOfOutputs(ClientProperties properties) {
    var timeout = new AdaptiveTimeout(FIRST_TIMEOUT, MAX_TIMEOUT);
    return () -> {
      Admin admin;
      try {
        admin = Admin.create(properties.admin());
      } catch (KafkaException | KafkaCallException unreachable) {
        return Optional.empty();
      }
      try {
        return new InSyncReplicas(admin, timeout)
            .findShortage(properties.worker().stage().outputTopics(_ -> true));
      } finally {
        AdminClients.close(admin);
      }
    };
  }

  /**
   * Describes one partition that cannot accept writes; empty if there is none or the brokers do not
   * respond.
   */
  private Optional<String> findShortage(List<String> topics) {
    long start = System.nanoTime();
    var described = await(admin.describeTopics(topics).allTopicNames());
    timeout.endedAfter(Duration.ofNanos(System.nanoTime() - start));
    return described.stream()
        .flatMap(found -> found.values().stream())
        .flatMap(topic -> shortage(topic).stream())
        .findFirst();
  }

  private Optional<String> shortage(TopicDescription topic) {
    for (var partition : topic.partitions()) {
      if (partition.leader() == null || partition.leader().isEmpty()) {
        return Optional.of(topic.name() + "-" + partition.partition() + " has no leader");
      }
    }
    var worst =
        Collections.min(topic.partitions(), Comparator.comparingInt(info -> info.isr().size()));
    int inSync = worst.isr().size();
    if (inSync >= worst.replicas().size()) {
      return Optional.empty();
    }
    var required = minimumOf(topic.name());
    if (required.isPresent() && inSync >= required.get()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s-%d has %d of %d replicas in sync, and min.insync.replicas is %s"
            .formatted(
                topic.name(),
                worst.partition(),
                inSync,
                worst.replicas().size(),
                required.map(String::valueOf).orElse("unknown without the right DescribeConfigs")));
  }

  private Optional<Integer> minimumOf(String topic) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return await(admin.describeConfigs(List.of(resource)).values().get(resource))
        .map(config -> config.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG))
        .map(entry -> Integer.valueOf(entry.value()));
  }

  private <T> Optional<T> await(Future<T> answer) {
    try {
      return Optional.of(answer.get(timeout.millis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException unknown) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
