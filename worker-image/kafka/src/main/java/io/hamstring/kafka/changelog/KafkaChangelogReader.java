package io.hamstring.kafka.changelog;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.consumer.BoundedConsumer;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.recovery.client.ChangelogReader;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads changelogs with a consumer that belongs to no group. Its clients stay open, so that a
 * takeover does not wait for new connections.
 */
public final class KafkaChangelogReader implements ChangelogReader {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaChangelogReader.class);

  private final Function<ChangelogAdmin.Timeouts, ChangelogAdmin> newAdmin;
  private final ChangelogAdmin.Timeouts timeouts = new ChangelogAdmin.Timeouts();
  private final Supplier<Map<String, Object>> consumerProperties;
  private final CurrentLogEndReader currentLogEnds;
  private final boolean createsTopics;

  /**
   * The admin client and the consumer, or null while a call is using them. This keeps {@link
   * #close} from closing them during a call.
   */
  private final AtomicReference<Clients> idleClients = new AtomicReference<>();

  private volatile boolean closed;

  private record Clients(ChangelogAdmin admin, KafkaConsumer<byte[], byte[]> consumer) {

    @SuppressWarnings("deprecation") // CloseOptions is missing in older clients.
    void close() {
      admin.close();
      try {
        consumer.close(Duration.ZERO);
      } catch (KafkaException interrupted) {
        LOG.debug("closing the consumer of changelogs", interrupted);
      }
    }
  }

  public KafkaChangelogReader(
      Function<ChangelogAdmin.Timeouts, ChangelogAdmin> newAdmin,
      Supplier<Map<String, Object>> consumerProperties,
      CurrentLogEndReader currentLogEnds,
      boolean createsTopics) {
    this.currentLogEnds = currentLogEnds;
    this.newAdmin = newAdmin;
    this.consumerProperties = consumerProperties;
    this.createsTopics = createsTopics;
  }

  @Override
  public Map<Partition, Check> check(Set<Partition> changelogs) {
    var results = new HashMap<Partition, Check>();
    for (var ofTopic :
        changelogs.stream().collect(Collectors.groupingBy(Partition::topic)).values()) {
      try {
        results.putAll(withClients(clients -> checkTopic(clients.admin, ofTopic)));
      } catch (KafkaCallException failure) {
        ofTopic.forEach(changelog -> results.put(changelog, new Failure(failure)));
      }
    }
    return results;
  }

  /**
   * Checks the given partitions of one changelog topic. Only the partition with the highest number
   * is checked, and its result is used for all. If that partition does not exist, the existing
   * partitions get a separate check.
   */
  private Map<Partition, Check> checkTopic(ChangelogAdmin admin, List<Partition> changelogs) {
    var last = Collections.max(changelogs);
    var results = new HashMap<Partition, Check>();
    try {
      var topic = checkOrCreate(admin, last);
      changelogs.forEach(changelog -> results.put(changelog, topic));
    } catch (KafkaCallException refused) {
      changelogs.forEach(changelog -> results.put(changelog, new Failure(refused)));
      int count =
          refused.kind() == FailureKind.TOPIC_MISSING ? admin.partitionCount(last.topic()) : 0;
      var existing = changelogs.stream().filter(changelog -> changelog.number() < count).toList();
      if (!existing.isEmpty()) {
        var topic = admin.check(Collections.max(existing), createsTopics);
        existing.forEach(changelog -> results.put(changelog, topic));
      }
    }
    return results;
  }

  private Topic checkOrCreate(ChangelogAdmin admin, Partition changelog) {
    try {
      return admin.check(changelog, createsTopics);
    } catch (KafkaCallException refused) {
      if (!createsTopics || refused.kind() != FailureKind.TOPIC_MISSING) {
        throw refused;
      }
      admin.provide(changelog.topic());
      return admin.check(changelog, createsTopics);
    }
  }

  @Override
  public Map<Partition, LogEnd> logEnds(Set<Partition> changelogs) {
    return withClients(clients -> clients.admin.logEnds(changelogs));
  }

  @Override
  public Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> changelogs) {
    // The clients may have cached a stale leader.
    closeIdleClients();
    return currentLogEnds.verify(changelogs);
  }

  @Override
  public Map<Partition, Read> read(Map<Partition, Cursor> cursors, BooleanSupplier othersWait) {
    var results =
        withClients(
            clients ->
                new ChangelogFetch(clients.consumer, cursors)
                    .run(clients.admin, () -> closed || othersWait.getAsBoolean()));
    if (results.values().stream().anyMatch(Failure.class::isInstance)) {
      // New clients reload the credentials and have no stale leader cached.
      closeIdleClients();
    }
    return results;
  }

  private <T> T withClients(Function<Clients, T> action) {
    var clients = Optional.ofNullable(idleClients.getAndSet(null)).orElseGet(this::open);
    boolean isBroken = false;
    try {
      return action.apply(clients);
    } catch (KafkaCallException refused) {
      throw refused;
    } catch (RuntimeException | LinkageError failure) {
      // Replace the clients, so that the credentials are reloaded.
      isBroken = true;
      throw unanswered(failure);
    } finally {
      idleClients.set(clients);
      if (isBroken || closed) {
        closeIdleClients();
      }
    }
  }

  private Clients open() {
    ChangelogAdmin admin = null;
    try {
      admin = newAdmin.apply(timeouts);
      return new Clients(admin, new BoundedConsumer(consumerProperties.get()));
    } catch (RuntimeException failure) {
      Optional.ofNullable(admin).ifPresent(ChangelogAdmin::close);
      throw unanswered(failure);
    }
  }

  /**
   * Wraps any failure as {@code TRANSPORT_LOST}, like a broker outage. This includes a wrong
   * password, which does not prove that the changelog is unusable.
   */
  static KafkaCallException unanswered(Throwable failure) {
    var detail = KafkaErrorClassifier.brokenLibrary(failure).orElse(failure.getMessage());
    return new KafkaCallException(FailureKind.TRANSPORT_LOST, detail, failure);
  }

  @Override
  public void close() {
    closed = true;
    closeIdleClients();
  }

  private void closeIdleClients() {
    Optional.ofNullable(idleClients.getAndSet(null)).ifPresent(Clients::close);
  }
}
