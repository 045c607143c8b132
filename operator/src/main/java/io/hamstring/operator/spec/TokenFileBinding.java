package io.hamstring.operator.spec;

import java.util.List;

/**
 * Specifies which pipelines are allowed to use a token file in the operator's pod.
 *
 * @param bootstrapServers each as host:port; a pipeline may name some or all of them
 */
public record TokenFileBinding(
    String path, List<String> namespaces, List<String> bootstrapServers) {

  public TokenFileBinding {
    if (path == null || !path.startsWith("/") || namespaces == null || bootstrapServers == null) {
      throw new IllegalArgumentException(
          "each token file requires an absolute path, namespaces and bootstrapServers");
    }
    var checked = new IdentityScope(namespaces, bootstrapServers);
    namespaces = checked.namespaces();
    bootstrapServers = checked.bootstrapServers();
  }

  boolean allows(Pipeline pipeline) {
    return new IdentityScope(namespaces, bootstrapServers).allows(pipeline);
  }
}
