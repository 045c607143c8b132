package io.hamstring.dns.detector;

import io.hamstring.dns.state.StateValue;
import io.hamstring.dns.state.ValueReader;
import io.hamstring.dns.state.ValueWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The clients that asked for encoded names below a registered domain. */
final class DomainClients implements StateValue {

  private static final int MAX = 100;
  private static final Duration RETENTION = Duration.ofDays(1);

  private final List<Integer> hashes;
  private long latest;

  DomainClients() {
    this(new ArrayList<>(), 0);
  }

  private DomainClients(List<Integer> hashes, long latest) {
    this.hashes = hashes;
    this.latest = latest;
  }

  static DomainClients read(ValueReader in) {
    return new DomainClients(in.getList(ValueReader::getInt), in.getLong());
  }

  @Override
  public void writeTo(ValueWriter out) {
    out.putList(hashes, (hash, to) -> to.putInt(hash)).putLong(latest);
  }

  void add(String client, long time) {
    latest = time;
    if (hashes.size() < MAX && !hashes.contains(client.hashCode())) {
      hashes.add(client.hashCode());
    }
  }

  /** The number of clients, up to {@value #MAX}. */
  int count() {
    return hashes.size();
  }

  @Override
  public long latest() {
    return latest;
  }

  @Override
  public Duration retention() {
    return RETENTION;
  }

  /**
   * The priority for staying in a full store, which grows with the number of clients. Evicting a
   * domain that many clients use would cause false alerts.
   */
  @Override
  public double priority() {
    return (double) hashes.size() / MAX;
  }
}
