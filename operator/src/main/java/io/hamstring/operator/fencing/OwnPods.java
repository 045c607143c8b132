package io.hamstring.operator.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which pods were workers of one stage in this Kubernetes cluster. The same pipeline can
 * also run in another cluster, with member and transactional IDs of the same form. A missing pod
 * alone therefore does not prove that a worker is dead.
 */
public final class OwnPods {

  /**
   * How long a pod is remembered after it was deleted and Kafka stopped listing it. A later poll
   * can still find an open transaction of the pod, because polls list only transactions that have
   * been open for some seconds. The poll itself may also be late.
   */
  private static final Duration RETENTION = Duration.ofMinutes(2);

  /**
   * The maximum number of deleted pods that are stored while the operator cannot read the consumer
   * group. This limits the size of the status.
   */
  static final int MAX_DELETED = 100;

  // The pods that still exist, and deleted pods that Kafka may still list as a group member or as
  // the owner of a transaction. They are ordered by when they were first seen.
  private final Set<String> inUse = new LinkedHashSet<>();
  private final Map<String, Instant> unusedSince = new HashMap<>();

  /** Starts with the pods that a previous operator process stored. */
  public OwnPods(Collection<String> stored) {
    inUse.addAll(stored);
  }

  public void add(String pod) {
    inUse.add(pod);
  }

  /** All pods that are remembered. */
  public Set<String> names() {
    var names = new HashSet<>(inUse);
    names.addAll(unusedSince.keySet());
    return names;
  }

  /**
   * Adds new pods, and eventually forgets deleted ones that Kafka no longer lists. Returns the pods
   * to store for the next operator process.
   */
  public Set<String> onPolled(StageSnapshot snapshot) {
    var inKafka = snapshot.podsInKafka();
    inUse.addAll(snapshot.pods().keySet());
    inKafka.stream().filter(unusedSince::containsKey).forEach(inUse::add);
    var deleted = inUse.stream().filter(pod -> !snapshot.pods().containsKey(pod)).toList();
    var unused =
        snapshot.observation().group().isKnown()
            ? deleted.stream().filter(pod -> !inKafka.contains(pod))
            : deleted.stream().limit(Math.max(0, deleted.size() - MAX_DELETED));
    unused.forEach(
        pod -> {
          inUse.remove(pod);
          unusedSince.put(pod, snapshot.at());
        });
    unusedSince.values().removeIf(since -> since.plus(RETENTION).isBefore(snapshot.at()));
    return Set.copyOf(inUse);
  }
}
