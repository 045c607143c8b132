package io.hamstring.kafka;

import io.hamstring.kafka.runtime.TimeLimit;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;

/** Closes admin clients. */
final class AdminClients {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

  private AdminClients() {}

  /**
   * Cancels the pending calls. With a timeout of zero, the client waits for its thread without a
   * limit, and a name server or a login can block that thread. It ends by itself afterwards.
   */
  static void close(Admin admin) {
    TimeLimit.run(CLOSE_LIMIT, () -> admin.close(Duration.ZERO));
  }
}
