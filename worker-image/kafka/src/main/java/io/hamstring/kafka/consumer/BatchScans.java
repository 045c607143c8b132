package io.hamstring.kafka.consumer;

import io.hamstring.kafka.internals.BatchScanner.Finding;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches partitions for an oversized record in the background.
 *
 * @param settings the admin client configuration
 * @param executor is shut down with this object
 */
public record BatchScans(Supplier<Map<String, Object>> settings, ExecutorService executor)
    implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(BatchScans.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Scans partitions of one leader, each from the given offset. A partition that cannot be scanned
   * has no finding, so that the consumer reports its problem.
   */
  CompletableFuture<Map<Partition, Finding>> start(
      Node leader, Map<Partition, Long> offsets, long maxRecordBytes) {
    return CompletableFuture.supplyAsync(() -> scan(leader, offsets, maxRecordBytes), executor);
  }

  private Map<Partition, Finding> scan(
      Node leader, Map<Partition, Long> offsets, long maxRecordBytes) {
    var findings = new HashMap<Partition, Finding>();
    try (var connection = new BrokerConnection(settings.get(), leader, TIMEOUT)) {
      offsets.forEach(
          (partition, offset) ->
              scan(connection, partition, offset, maxRecordBytes)
                  .ifPresent(finding -> findings.put(partition, finding)));
    } catch (RuntimeException | LinkageError failure) {
      LOG.warn(
          "cannot search the partitions of broker {} for an oversized record: {}. The search"
              + " requires a reachable broker and kafka-clients 4.4",
          leader.id(),
          failure.toString());
    }
    return findings;
  }

  private static Optional<Finding> scan(
      BrokerConnection connection, Partition partition, long offset, long maxRecordBytes) {
    connection.restartTimeout(TIMEOUT);
    try {
      return connection.batchScanner().scan(partition, offset, maxRecordBytes);
    } catch (RuntimeException failure) {
      if (failure.getCause() instanceof IOException
          || failure.getCause() instanceof TimeoutException) {
        // The connection is unusable for the other partitions too.
        throw failure;
      }
      LOG.debug("cannot search {} for an oversized record", partition, failure);
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
