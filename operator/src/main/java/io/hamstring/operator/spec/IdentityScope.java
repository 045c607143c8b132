package io.hamstring.operator.spec;

import java.util.List;
import java.util.stream.Stream;

/**
 * The namespaces and brokers for which the operator is allowed to use its own identity.
 *
 * @param bootstrapServers each as host:port; a pipeline may name some or all of them
 */
public record IdentityScope(List<String> namespaces, List<String> bootstrapServers) {

  public IdentityScope {
    if (namespaces == null || bootstrapServers == null) {
      throw new IllegalArgumentException("each entry requires namespaces and bootstrapServers");
    }
    namespaces = List.copyOf(namespaces);
    bootstrapServers = List.copyOf(bootstrapServers);
    for (var server : bootstrapServers) {
      int colon = server.lastIndexOf(':');
      // Reject short host names. They resolve to a Service in the pipeline's namespace, which the
      // namespace's owner can redirect.
      if (colon < 1 || HostNames.isShort(server.substring(0, colon))) {
        throw new IllegalArgumentException(
            "'"
                + server
                + "' requires a fully qualified host name and a port, such as kafka.shared.svc:9093");
      }
    }
  }

  boolean allows(Pipeline pipeline) {
    return namespaces.contains(pipeline.namespace())
        && Stream.of(pipeline.kafka().bootstrapServers().split(","))
            .map(String::strip)
            .allMatch(server -> bootstrapServers.stream().anyMatch(server::equalsIgnoreCase));
  }
}
