package io.hamstring.e2e.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.UncheckedIOException;

/** A HamstringPipeline to apply. Each change returns a copy, and takes its fields as YAML. */
record Manifest(ObjectNode resource) {

  /** The fields of a template that give a worker the stages of {@link TestCluster}. */
  static final String STAGE_JARS =
      """
      volumes: [{name: stages, configMap: {name: stages}}],
      volumeMounts: [{name: stages, mountPath: /opt/hamstring/jars}]
      """;

  private static final YAMLMapper YAML = new YAMLMapper();

  /** One stage, {@code work}, that copies the records of {@code NAME-in} to {@code NAME-out}. */
  static Manifest of(String name, int partitions) {
    return new Manifest(
        parse(
            """
            apiVersion: hamstring.io/v1alpha1, kind: HamstringPipeline,
            metadata: {name: %1$s, namespace: default},
            spec: {
              kafka: {bootstrapServers: "%3$s", topics: {partitions: %2$d, replicationFactor: 1}},
              template: {resources: {requests: {cpu: 50m}}},
              stages: [{name: work, type: logserver, inputs: {topics: [%1$s-in]}, outputs: {topics: [%1$s-out]}}]}
            """
                .formatted(name, partitions, Broker.SHARED_ADDRESS)));
  }

  /** The same, with a login at Kafka. */
  static Manifest withLogin(String name, int partitions) {
    return of(name, partitions).withPassword("right");
  }

  String name() {
    return resource.at("/metadata/name").asText();
  }

  String namespace() {
    return resource.at("/metadata/namespace").asText();
  }

  Manifest in(String namespace) {
    return merged("/metadata", "namespace: " + namespace);
  }

  Manifest annotated(String annotations) {
    return merged("/metadata", "annotations: {" + annotations + "}");
  }

  /** Sets fields of the spec. */
  Manifest with(String fields) {
    return merged("/spec", fields);
  }

  /** Sets fields of the first stage. */
  Manifest withStage(String fields) {
    return merged("/spec/stages/0", fields);
  }

  /** Logs in with a key of the Secret {@code password}, which is {@code right} or {@code wrong}. */
  Manifest withPassword(String key) {
    return with(
        """
        kafka: {bootstrapServers: "kafka-bootstrap:9095",
          authentication: {type: plain, username: test, passwordSecret: {name: password, key: %s}}}
        """
            .formatted(key));
  }

  Manifest withDeadLetters() {
    return withStage("onPoison: {deadLetterTopic: " + name() + "-dead}");
  }

  Manifest withClass(Class<?> stage) {
    return withStage(
        "type: custom, processor: {className: %s}, template: {%s}"
            .formatted(stage.getName(), STAGE_JARS));
  }

  /** Adds a sidecar that rejects the records with this pattern, and copies the others. */
  Manifest rejecting(String pattern) {
    var container = Images.program(64, "sidecar", pattern).put("restartPolicy", "Always");
    return withStage("processor: {container: " + container + "}");
  }

  /** A version that rejects each record. */
  Manifest broken() {
    return rejecting(".");
  }

  private Manifest merged(String pointer, String fields) {
    var copy = resource.deepCopy();
    merge((ObjectNode) copy.at(pointer), parse(fields));
    return new Manifest(copy);
  }

  private static void merge(ObjectNode target, ObjectNode changes) {
    for (var field : changes.properties()) {
      if (target.get(field.getKey()) instanceof ObjectNode old
          && field.getValue() instanceof ObjectNode change) {
        merge(old, change);
      } else {
        target.set(field.getKey(), field.getValue());
      }
    }
  }

  /** Reads the fields of an object, which commas separate. */
  static ObjectNode parse(String fields) {
    try {
      return YAML.readValue("{" + fields + "}", ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
