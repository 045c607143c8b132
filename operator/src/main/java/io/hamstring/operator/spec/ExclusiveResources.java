package io.hamstring.operator.spec;

import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The names that only one pipeline may use, as text: Deployments, consumer groups, and topics
 * between its own stages. Several pipelines may read or write the same external topic.
 */
public final class ExclusiveResources {

  private ExclusiveResources() {}

  public static SortedSet<String> of(Pipeline pipeline) {
    var claims = new TreeSet<String>();
    var brokers =
        Stream.of(pipeline.kafka().bootstrapServers().split("\\s*,\\s*"))
            .map(server -> inCluster(server, pipeline.namespace()))
            .toList();
    var stages = pipeline.stages();
    var read = stages.stream().flatMap(stage -> stage.inputTopics().stream()).toList();
    for (var stage : stages) {
      claims.add("Deployment " + pipeline.namespace() + "/" + stage.objectName());
      for (var broker : brokers) {
        claims.add("consumer group " + stage.group() + " at " + broker);
        stage.outputTopics().stream()
            .filter(read::contains)
            .forEach(topic -> claims.add("topic " + topic + " at " + broker));
      }
    }
    return claims;
  }

  /**
   * One name for all names of a Service: {@code kafka:9092}, {@code kafka.security.svc:9092} and
   * {@code kafka.security.svc.cluster.local:9092} are {@code kafka.security:9092} in the namespace
   * {@code security}.
   */
  private static String inCluster(String server, String namespace) {
    int colon = server.lastIndexOf(':');
    var host = server.substring(0, colon).toLowerCase(Locale.ROOT);
    return (HostNames.isShort(host)
            ? host + "." + namespace
            : host.replaceFirst("\\.svc(\\..*)?$|\\.$", ""))
        + server.substring(colon);
  }
}
