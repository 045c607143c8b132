package io.hamstring.e2e.soak;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.e2e.scale.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates and deletes short-lived pipelines, each with its own name, topics, Secret and Kafka user.
 */
record BriefPipelines(KubernetesClient client) {

  /**
   * The number of pipelines created per minute. Only one of them has a worker, because a machine
   * with two cores cannot start more workers alongside the rest of the test.
   */
  static final int PER_MINUTE = 5;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final String OBJECTS =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: %1$s, namespace: default}
      stringData: {password: right}
      ---
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: %1$s, namespace: default}
      spec:
        kafka:
          bootstrapServers: kafka-bootstrap:9095
          authentication: {type: plain, username: %1$s, passwordSecret: {name: %1$s, key: password}}
          topics: {partitions: 1, replicationFactor: 1}
        stages:
          - {name: copy, type: logserver, replicas: %2$d, inputs: {topics: [%1$s-in]}, outputs: {topics: [%1$s-out]}}
      """;

  /**
   * Creates the pipelines for the given minute, counted from 0, and deletes them once they are
   * ready and polled.
   */
  void createAndDelete(int minute) {
    var names =
        IntStream.rangeClosed(1, PER_MINUTE)
            .mapToObj(i -> "brief-" + (minute * PER_MINUTE + i))
            .toList();
    var objects =
        client.resourceList(
            names.stream()
                .map(name -> OBJECTS.formatted(name, name.equals(names.getFirst()) ? 1 : 0))
                .collect(Collectors.joining("---\n")));
    objects.create();
    Waiting.until(
        "the worker of " + names.getFirst(), POLL_INTERVAL, () -> isReady(find(names.getFirst())));
    names.forEach(
        name -> Waiting.until("a poll of " + name, POLL_INTERVAL, () -> isPolled(find(name))));
    objects.delete();
    names.forEach(
        name -> Waiting.until("the end of " + name, POLL_INTERVAL, () -> find(name) == null));
  }

  private HamstringPipeline find(String name) {
    return client.resources(HamstringPipeline.class).inNamespace("default").withName(name).get();
  }

  static boolean isReady(HamstringPipeline pipeline) {
    return isPolled(pipeline)
        && pipeline.getStatus().conditions.stream()
            .anyMatch(
                condition -> condition.type.equals("Ready") && condition.status.equals("True"));
  }

  private static boolean isPolled(HamstringPipeline pipeline) {
    return Optional.ofNullable(pipeline.getStatus())
        .map(status -> status.summary)
        .map(summary -> summary.lag)
        .isPresent();
  }
}
