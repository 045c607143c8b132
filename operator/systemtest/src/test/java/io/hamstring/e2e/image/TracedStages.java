package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.cli.watch.CommittedReader;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Stages of a user, whose workers run in containers with the Java agent of OpenTelemetry. */
final class TracedStages {

  /** The profile image copies it. */
  private static final Path AGENT = Path.of("target/opentelemetry-javaagent.jar").toAbsolutePath();

  private final String brokers;
  private final Path folder;
  private final Path jar;

  /** A stage that knows nothing of traces. */
  public static final class Forward implements RecordProcessor {
    @Override
    public void process(InputRecord record, RecordOutput output) {
      output.send(record.key(), record.value());
    }
  }

  TracedStages(String brokers, Path folder, String... topics)
      throws IOException, InterruptedException, ExecutionException {
    this.brokers = brokers;
    this.folder = Files.createDirectory(folder);
    jar = StageJar.write(Forward.class, folder.resolve("stage.jar"));
    try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
      for (var topic : topics) {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
      }
    }
  }

  /** The options of a worker that forwards records, and writes its spans to its log. */
  List<String> containerOptions(String input, String output) throws IOException {
    var config =
        Files.writeString(
            folder.resolve(input + ".yaml"),
            """
            environment: {kafka_bootstrap_servers: "%s"}
            pipeline:
              namespace: default
              name: traced
              stage:
                name: %2$s
                type: custom
                class_name: %4$s
                group: %2$s
                inputs: [%2$s]
                outputs: [{topic: %3$s}]
            """
                .formatted(brokers, input, output, Forward.class.getName()));
    var options = new ArrayList<>(Podman.memoryOptions("512m"));
    Collections.addAll(
        options,
        "--volume=" + config + ":/etc/hamstring/config.yaml:ro",
        "--volume=" + jar + ":/opt/hamstring/jars/stage.jar:ro",
        "--volume=" + AGENT + ":/opt/opentelemetry-javaagent.jar:ro",
        "--env=HAMSTRING_STATE_DIR=/tmp",
        "--env=HAMSTRING_TERMINATION_LOG=/tmp/termination",
        "--env=HAMSTRING_POD_IP=127.0.0.1",
        "--env=HAMSTRING_HTTP_PORT=0",
        "--env=HAMSTRING_POD_NAME=traced-" + input,
        "--env=JAVA_TOOL_OPTIONS=-javaagent:/opt/opentelemetry-javaagent.jar",
        "--env=OTEL_INSTRUMENTATION_KAFKA_PRODUCER_PROPAGATION_ENABLED=false",
        "--env=OTEL_TRACES_SAMPLER=parentbased_always_off",
        "--env=OTEL_TRACES_EXPORTER=console",
        "--env=OTEL_METRICS_EXPORTER=none",
        "--env=OTEL_LOGS_EXPORTER=none");
    return options;
  }

  void send(String topic, String traceParent) throws InterruptedException, ExecutionException {
    var settings = Map.<String, Object>of("bootstrap.servers", brokers);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      var record = new ProducerRecord<>(topic, "key", "value");
      record.headers().add("traceparent", traceParent.getBytes(UTF_8));
      producer.send(record).get();
    }
  }

  /** The header {@code traceparent} of each committed record. */
  List<String> traceParents(String topic) throws IOException {
    var parents = new ArrayList<String>();
    try (var reader = new CommittedReader(brokers, List.of(topic))) {
      reader.readToEnd(record -> parents.add(CommittedReader.header(record, "traceparent")));
    }
    return parents;
  }
}
