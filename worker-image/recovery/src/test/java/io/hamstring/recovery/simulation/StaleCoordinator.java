package io.hamstring.recovery.simulation;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.stage.Partition;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A former group coordinator that still responds to admin clients with the offsets that it had. */
public final class StaleCoordinator {

  /** Whether the next request of an admin client reaches the former coordinator. */
  public BooleanSupplier isAsked = () -> true;

  /** Whether the current coordinator responds to the next request of a member in time. */
  public BooleanSupplier membersGetResponse = () -> true;

  private final SimulatedKafka kafka;

  /** Null while no coordinator is isolated. */
  private Offsets isolated;

  private int outdatedResponses;

  /** What a coordinator knows about the group's offsets. */
  record Offsets(Map<Partition, CommittedOffset> committed, Set<Partition> unstable) {}

  StaleCoordinator(SimulatedKafka kafka) {
    this.kafka = kafka;
  }

  /** Elects a new coordinator without informing the former one. */
  public void isolate() {
    isolated = isolated == null ? current() : isolated;
  }

  /** Informs the former coordinator of its successor. */
  public void reconnect() {
    isolated = null;
  }

  /** The number of responses that had other committed offsets than the current coordinator. */
  public int outdatedResponses() {
    return outdatedResponses;
  }

  Offsets respondToAdmin() {
    var current = current();
    var response = isolated != null && isAsked.getAsBoolean() ? isolated : current;
    outdatedResponses += response.committed().equals(current.committed()) ? 0 : 1;
    return response;
  }

  private Offsets current() {
    return new Offsets(
        new TreeMap<>(kafka.transactions.committed()), Set.copyOf(kafka.transactions.pending()));
  }
}
