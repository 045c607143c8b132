package io.hamstring.e2e.managed;

import static io.hamstring.e2e.managed.IsolatedCluster.apply;
import static io.hamstring.e2e.managed.IsolatedCluster.patiently;
import static io.hamstring.e2e.managed.IsolatedCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.CommittedRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A pipeline of one worker in the {@link IsolatedCluster}, and the records that it was sent. */
final class AlerterPipeline {

  private static final int RECORDS_AT_ONCE = 200;

  private final String name;
  private final List<String> sent = new ArrayList<>();

  /** Applies a pipeline with these fields in {@code kafka} and {@code template}. */
  AlerterPipeline(String name, String kafka, String template) throws IOException {
    this.name = name;
    apply(
        """
        apiVersion: hamstring.io/v1alpha1
        kind: HamstringPipeline
        metadata: {name: %1$s}
        spec:
          kafka: {topics: {partitions: 2, replicationFactor: 1}, %2$s}
          template: {resources: {requests: {cpu: 50m}}, %3$s}
          stages: [{name: work, type: alerter, replicas: 1, inputs: {topics: [%1$s-in]}, outputs: {topics: [%1$s-out]}}]
        """
            .formatted(name, kafka, template));
  }

  /** Waits for a condition, such as {@code Ready=True}, with this text in its message. */
  void awaitCondition(String condition, String text) {
    var command = "kubectl get hpl/" + name + " -o json";
    patiently()
        .untilAsserted(
            () ->
                assertThat(new ObjectMapper().readTree(run(command)).at("/status/conditions"))
                    .map(
                        one ->
                            "%s=%s %s"
                                .formatted(
                                    one.path("type").asText(),
                                    one.path("status").asText(),
                                    one.path("message").asText()))
                    .anyMatch(line -> line.startsWith(condition) && line.contains(text)));
  }

  void send() {
    Map<String, Object> settings = Map.of("bootstrap.servers", NodeBrokers.INTERNAL);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int count = 0; count < RECORDS_AT_ONCE; count++) {
        var id = Integer.toString(sent.size());
        var alert = "{\"alert_id\":\"%s\",\"src_ip\":\"192.0.2.1\"}".formatted(id);
        producer.send(new ProducerRecord<>(name + "-in", id, alert));
        sent.add(id);
      }
    }
  }

  void awaitEachResultOnce() {
    var json = new ObjectMapper();
    patiently()
        .untilAsserted(
            () ->
                assertThat(CommittedRecords.of(NodeBrokers.INTERNAL, name + "-out"))
                    .map(record -> json.readTree(record.value()).path("alert_id").asText())
                    .containsExactlyInAnyOrderElementsOf(sent));
  }

  /** Kills the worker while records arrive, and checks that the operator fences it. */
  void surviveAKill() throws IOException {
    var container = ofPod(".status.containerStatuses[0].containerID").replaceFirst(".*/", "");
    send();
    run("ctr -a /run/containerd.sock -n k8s.io tasks kill --signal KILL " + container);
    send();
    var events =
        "kubectl get events --field-selector reason=WorkerFenced,involvedObject.name=" + name;
    patiently()
        .untilAsserted(
            () ->
                assertThat(run(events)).contains("fenced producers: 1, removed group members: 1"));
    awaitEachResultOnce();
  }

  String ofPod(String field) throws IOException {
    return run(
        "kubectl get pods -l app.kubernetes.io/instance=%s -o jsonpath={.items[0]%s}"
            .formatted(name, field));
  }

  String log() throws IOException {
    return run("kubectl logs " + ofPod(".metadata.name"));
  }

  void delete() throws IOException {
    run("kubectl delete hpl/" + name);
  }
}
