package io.hamstring.operator.desired;

import java.util.List;

/**
 * The default image of the workers.
 *
 * @param reference for example {@code registry.example/hamstring-worker:1.0.0}
 * @param pullPolicy {@code Always}, {@code IfNotPresent}, {@code Never}, or null for the default of
 *     Kubernetes
 * @param pullSecrets names of Secrets in the pipeline's namespace
 * @param clusterAssignsUser whether pods name no user or group, because the cluster chooses them
 */
public record WorkerImage(
    String reference, String pullPolicy, List<String> pullSecrets, boolean clusterAssignsUser) {

  public WorkerImage {
    if (reference.isBlank()) {
      throw new IllegalArgumentException(
          "the reference of the worker image must not be blank, was '" + reference + "'");
    }
    pullSecrets = List.copyOf(pullSecrets);
  }

  public static WorkerImage of(String reference) {
    return new WorkerImage(reference, null, List.of(), false);
  }
}
