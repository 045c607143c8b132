package io.hamstring.kafka.internals;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiMessageType;

/**
 * Builds each hand-written request and reads an empty response without a broker, to detect an
 * incompatible kafka-clients version.
 */
final class DryRun {
  private static final String NAME = "dry-run";

  private DryRun() {}

  static void run() {
    var settings = Map.<String, Object>of("bootstrap.servers", "unused:9092");
    try (var unopened = new BrokerConnection(settings, Node.noNode(), Duration.ZERO)) {
      RequestSender sender =
          (request, _, newest) -> {
            unopened.encode(unopened.header(request, newest), request);
            return ApiMessageType.fromApiKey(request.apiKey()).newResponse();
          };
      var requests = new CoordinatorRequests(sender, NAME, Duration.ZERO);
      var partitions = Set.of(new Partition(NAME, 0));
      var producer = requests.init();
      requests.findCoordinator();
      requests.view(Set.of(NAME));
      requests.requireLeaders(partitions);
      requests.addPartitions(producer, partitions);
      requests.addGroup(producer, NAME);
      requests.end(producer, true);
    }
  }
}
