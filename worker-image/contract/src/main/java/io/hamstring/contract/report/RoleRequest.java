package io.hamstring.contract.report;

import java.time.Duration;

/**
 * The request with which the operator assigns a role to a worker ({@code POST /role}). It needs a
 * bearer token. Sending the same role again has no effect.
 *
 * @param instanceId {@link WorkerReport#instanceId()} of the worker; the request is not valid for
 *     another container start
 * @param role {@link WorkerRole#ACTIVE}, or {@link WorkerRole#STANDBY} for the duration of {@link
 *     #LEASE}
 */
public record RoleRequest(String instanceId, WorkerRole role) {

  public static final String PATH = "/role";

  public static final int MAX_BYTES = 4096;

  /**
   * How long a worker waits for its first role, and how long it stays a standby after the last
   * request. Then it joins its group on its own, so that records are processed even without an
   * operator. This is longer than a session timeout (45 s): by then the partitions of a dead worker
   * have been assigned to others.
   */
  public static final Duration LEASE = Duration.ofSeconds(60);
}
