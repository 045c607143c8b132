package io.hamstring.e2e.nodes;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves the first partition of some topics to other brokers, and waits until that is done.
 * Arguments: the bootstrap servers, the broker IDs with commas, and the topics.
 */
public final class ReplicasMain {

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  private ReplicasMain() {}

  public static void main(String[] arguments) throws ExecutionException, InterruptedException {
    var replicas = Stream.of(arguments[1].split(",")).map(Integer::valueOf).toList();
    var target = Optional.of(new NewPartitionReassignment(replicas));
    try (var admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
      for (var topic : List.of(arguments).subList(2, arguments.length)) {
        admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, 0), target)).all().get();
      }
      while (!admin.listPartitionReassignments().reassignments().get().isEmpty()) {
        LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
      }
    }
  }
}
