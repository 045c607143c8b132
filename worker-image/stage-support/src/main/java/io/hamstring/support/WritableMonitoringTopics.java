package io.hamstring.support;

import io.hamstring.contract.names.MonitoringTopics;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which monitoring topics exist and accept rows. Monitoring rows are in the same transaction
 * as the data, so a topic that rejects them would block the stage. Thread-safe.
 */
public final class WritableMonitoringTopics {

  private static final Logger LOG = LoggerFactory.getLogger(WritableMonitoringTopics.class);

  private final String prefix;
  private final Set<String> topics;
  private final Set<String> disabled = ConcurrentHashMap.newKeySet();
  private volatile Set<String> writable = Set.of();
  private volatile boolean warned;

  /**
   * Creates an instance that treats all topics as missing until the first {@link #refresh}.
   *
   * @param prefix prefix of the topic names; null if the stage writes no monitoring rows
   */
  public WritableMonitoringTopics(String prefix) {
    this.prefix = prefix;
    this.topics =
        prefix == null
            ? Set.of()
            : MonitoringTopics.tables().stream().map(this::topicOf).collect(Collectors.toSet());
  }

  /** Whether the stage writes monitoring rows at all. */
  public boolean isEnabled() {
    return prefix != null;
  }

  public String topicOf(String table) {
    return prefix + MonitoringTopics.of(table);
  }

  /** Checks again which topics exist. Disabled topics stay disabled. */
  public void refresh(Predicate<String> exists) {
    var found =
        topics.stream()
            .filter(topic -> !disabled.contains(topic))
            .filter(exists)
            .collect(Collectors.toUnmodifiableSet());
    if (!found.equals(writable)) {
      LOG.info("{} of {} monitoring topics exist and receive rows", found.size(), topics.size());
    }
    writable = found;
  }

  public boolean isWritable(String topic) {
    return writable.contains(topic);
  }

  public boolean isMonitoringTopic(String topic) {
    return topics.contains(topic);
  }

  /** Disables the topics that an error message names. Returns whether it names any. */
  public boolean disableNamedIn(String failure) {
    var named = topics.stream().filter(topic -> failure.contains(topic)).toList();
    named.stream().filter(disabled::add).forEach(topic -> warn(topic, failure));
    writable =
        writable.stream().filter(topic -> !disabled.contains(topic)).collect(Collectors.toSet());
    return !named.isEmpty();
  }

  /** Logs a problem with the rows of a batch. Later problems are not logged. */
  public void warnOnce(String problem) {
    if (!warned) {
      warned = true;
      LOG.warn("{}; this warning is logged only once", problem);
    }
  }

  private static void warn(String topic, String failure) {
    LOG.warn(
        "disabled writes to monitoring topic {} until the worker restarts: {}", topic, failure);
  }
}
