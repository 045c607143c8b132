package io.hamstring.cli.runtime;

import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.kafka.TopicProvisioner;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.spec.Pipeline;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Creates input topics as the operator would, so that they can be filled before it starts. */
final class SourceTopics {

  private SourceTopics() {}

  /** Creates those of the pipeline's topics that are in {@code names} and do not exist. */
  static void create(KafkaConnection kafka, Pipeline pipeline, Collection<String> names)
      throws IOException, InterruptedException {
    try (var admin = Admin.create(kafka.clientSettings(Map.of()))) {
      var described = PartialResults.awaitAll(admin.describeTopics(names).topicNameValues());
      var failures = new HashMap<String, TopicFailure>();
      described
          .failed()
          .forEach(
              (name, cause) -> failures.put(name, new TopicFailure(Operation.DESCRIBE, cause)));
      var missing =
          pipeline.topics().stream().filter(topic -> failures.containsKey(topic.name())).toList();
      int brokers = admin.describeCluster().nodes().get().size();
      new TopicProvisioner(admin, _ -> {}, new HashSet<>())
          .provision(missing, described.succeeded(), failures, brokers);
      if (!failures.isEmpty()) {
        var failure = failures.entrySet().iterator().next();
        throw new IOException(
            "cannot create the topic %s: %s"
                .formatted(failure.getKey(), failure.getValue().cause().getMessage()));
      }
    } catch (ExecutionException failed) {
      throw new IOException("cannot list the brokers: " + failed.getCause().getMessage(), failed);
    }
  }
}
