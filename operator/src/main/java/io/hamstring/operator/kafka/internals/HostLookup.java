package io.hamstring.operator.kafka.internals;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Finds the addresses of a host. */
@FunctionalInterface
public interface HostLookup {

  /** Returns all addresses of the host, of which there is at least one. */
  InetAddress[] resolve(String host) throws UnknownHostException;
}
