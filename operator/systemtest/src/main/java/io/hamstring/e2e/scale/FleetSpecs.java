package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The objects that a user creates for each pipeline of the fleet. */
record FleetSpecs(FleetOptions options, String bootstrapServers) {

  static final String NAMESPACE = "default";
  static final String SHARED_USER = "operator";
  static final String AUTHORITY = "kafka-ca";
  static final List<String> STAGES =
      List.of("logserver", "collector", "prefilter", "inspector", "detector", "alerter");

  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: %1$s, namespace: default}
      spec:
        stages:
          - {name: logserver, type: logserver, replicas: 1, inputs: {topics: [%1$s-input]}}
          - {name: collector, type: collector, replicas: 1, inputs: {stages: [logserver]}}
          - {name: prefilter, type: prefilter, replicas: 1, inputs: {stages: [collector]}}
          - {name: inspector, type: inspector, replicas: 1, inputs: {stages: [prefilter]},
             config: {inspectorClassName: NoInspector}}
          - {name: detector, type: detector, replicas: 1, inputs: {stages: [inspector]},
             config: {detectorClassName: DGADetector}}
          - {name: alerter, type: alerter, replicas: 1, inputs: {stages: [detector]}}
        kafka:
          bootstrapServers: "%2$s"
          topics: {prefix: %1$s-, partitions: 1, replicationFactor: 1}
          authentication: %3$s
      """;

  /** The name of a pipeline, of its Kafka user and of its Secret. */
  static String nameOf(int number) {
    return "p" + number;
  }

  static String passwordOf(String user) {
    return "secret-" + user;
  }

  static Secret secret(String name, String value) {
    return new SecretBuilder()
        .withNewMetadata()
        .withNamespace(NAMESPACE)
        .withName(name)
        .endMetadata()
        .addToData(
            "value", Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
        .build();
  }

  /** The pipeline as YAML. */
  String pipeline(String name) {
    var yaml = PIPELINE.formatted(name, bootstrapServers, login(name));
    if (options.hasTls) {
      yaml += "    tls: {trustedCertificates: [{name: %s, key: value}]}\n".formatted(AUTHORITY);
    }
    if (options.hasSharedAdmin) {
      yaml += "    admin: {authentication: %s}\n".formatted(login(SHARED_USER));
    }
    return yaml;
  }

  private static String login(String user) {
    return "{type: scram-sha-512, username: %1$s, passwordSecret: {name: %1$s, key: value}}"
        .formatted(user);
  }
}
