package io.hamstring.kafka.admin;

import io.hamstring.kafka.runtime.TimeLimit;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;

/** Closes admin clients. */
public final class AdminClients {

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

  private AdminClients() {}

  /**
   * Closes the client, cancelling its pending calls. Even with a zero timeout, the client waits
   * indefinitely for its thread, which a DNS lookup or a login can block. This method stops waiting
   * after a second, and the thread exits on its own later.
   */
  public static void close(Admin admin) {
    TimeLimit.run(CLOSE_LIMIT, () -> admin.close(Duration.ZERO));
  }
}
