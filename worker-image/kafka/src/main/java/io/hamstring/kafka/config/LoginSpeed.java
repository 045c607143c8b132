package io.hamstring.kafka.config;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.contract.settings.ConnectTimeouts;
import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the TLS and SASL handshakes complete within the short {@link ConnectTimeouts}. If
 * not, new clients use Kafka's longer default timeouts. The short timeouts are preferred, because a
 * client that is waiting for a lost node is slow to discover new leaders. Thread-safe.
 */
public final class LoginSpeed {
  private static final Logger LOG = LoggerFactory.getLogger(LoginSpeed.class);
  private static final int TRIAL_MILLIS = 5_000;

  private volatile boolean isSlow;

  public LoginSpeed(boolean isSlow) {
    this.isSlow = isSlow;
  }

  public boolean isSlow() {
    return isSlow;
  }

  /**
   * Updates {@link #isSlow()} by connecting to all brokers with the short timeouts. A broker outage
   * also counts as a slow login, because the two cannot be told apart until the outage ends.
   */
  public void measure(ClientProperties properties) {
    var settings = properties.with(new LoginSpeed(false)).admin();
    if (ConnectTimeouts.includeLogin(settings)) {
      boolean wasSlow = isSlow;
      isSlow = timesOut(settings);
      if (isSlow != wasSlow) {
        LOG.info(
            isSlow
                ? "a broker is unreachable or its TLS or SASL handshake is slow; using"
                    + " longer connection timeouts"
                : "all brokers are responding within the short connection timeouts again");
      }
    }
  }

  private static boolean timesOut(Map<String, Object> settings) {
    // Use a request that goes to every broker and requires no permission. Its filter matches no
    // transaction.
    var nothing =
        new ListTransactionsOptions()
            .filterProducerIds(List.of(Long.MAX_VALUE))
            .timeoutMs(TRIAL_MILLIS);
    var admin = Admin.create(settings);
    try {
      await(admin.listTransactions(nothing).all());
      return false;
    } catch (KafkaException failed) {
      return KafkaErrorClassifier.causeChain(failed).stream()
          .anyMatch(KafkaErrorClassifier::isTimeout);
    } finally {
      AdminClients.close(admin);
    }
  }
}
