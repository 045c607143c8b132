package io.hamstring.recovery.simulation;

import io.hamstring.recovery.client.TransactionAdmin.BrokerKind;
import java.util.List;

/** What brokers and client say about their releases, and what workers have done about it. */
public final class SimulatedReleases {
  /** One for each broker. The first one answers if any is asked. */
  public List<BrokerKind> brokers = List.of(BrokerKind.AFFECTED);

  /** Why the client cannot write markers, or null. */
  public String clientProblem;

  public int repeatedMarkers;
}
