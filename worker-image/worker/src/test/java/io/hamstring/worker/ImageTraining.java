package io.hamstring.worker;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs the worker of the image with a real broker, records and state, so that the build of the
 * image learns which classes the worker loads at the start. The arguments are the worker's command.
 */
public final class ImageTraining {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String GROUP = "training";
  private static final TopicPartition INPUT = new TopicPartition("in", 0);
  private static final int RECORDS = 100;
  private static final String FINDING =
      """
      {"src_ip": "192.0.2.%d", "detector_name": "dga", "finding": {"kind": "generated_domains",
       "score": 0.9, "domains": ["kq3v9z8x7wj2.example"], "domain_count": 1, "name_count": 1,
       "first_query": "2026-01-01T00:00:00Z", "last_query": "2026-01-01T00:00:00Z"}}
      """;

  private ImageTraining() {}

  public static void main(String[] command) throws Exception {
    var folder = Files.createTempDirectory("training");
    try (var broker = BrokerProcess.start(BrokerOptions.withDefaults(folder.resolve("broker")));
        var admin =
            Admin.create(Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers()))) {
      var changelog = ChangelogTopics.name(GROUP, INPUT.topic());
      admin
          .createTopics(
              List.of(
                  new NewTopic(INPUT.topic(), 2, (short) 1),
                  new NewTopic("out", 2, (short) 1),
                  new NewTopic(changelog, 2, (short) 1).configs(ChangelogTopics.CONFIG)))
          .all()
          .get();
      var config =
          Files.writeString(
              folder.resolve("config.yaml"),
              """
              environment: {kafka_bootstrap_servers: "%s"}
              pipeline:
                namespace: default
                name: training
                stage:
                  name: alerter
                  type: alerter
                  group: training
                  inputs: [in]
                  outputs: [{topic: out, to: alerter}]
              """
                  .formatted(broker.bootstrapServers()));
      var port = freePort();
      var builder = new ProcessBuilder(command).inheritIO();
      builder
          .environment()
          .putAll(
              Map.of(
                  "HAMSTRING_CONFIG", config.toString(),
                  "HAMSTRING_STATE_DIR", folder.toString(),
                  "HAMSTRING_POD_NAME", "training",
                  "HAMSTRING_HTTP_PORT", Integer.toString(port)));
      // The second worker restores the state of the first, and overwrites its list of classes.
      for (int start = 1; start <= 2; start++) {
        send(broker.bootstrapServers());
        long end = (long) start * RECORDS;
        var worker = builder.start();
        try {
          await()
              .atMost(TIMEOUT)
              .failFast("the worker ended", () -> !worker.isAlive())
              .until(() -> committedOffset(admin) == end && answersProbes(port));
        } finally {
          worker.destroy();
          worker.waitFor();
        }
      }
    }
  }

  private static void send(String brokers) throws InterruptedException, ExecutionException {
    var settings = Map.<String, Object>of("bootstrap.servers", brokers, "linger.ms", 0);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        var finding = FINDING.formatted(i);
        producer.send(new ProducerRecord<>(INPUT.topic(), INPUT.partition(), "key", finding)).get();
      }
    }
  }

  private static long committedOffset(Admin admin) throws InterruptedException, ExecutionException {
    var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
    return offsets.get(INPUT) == null ? 0 : offsets.get(INPUT).offset();
  }

  private static boolean answersProbes(int port) throws InterruptedException {
    for (var path : List.of("readyz", "livez", "report", "metrics")) {
      if (!isReady(URI.create("http://127.0.0.1:" + port + "/" + path))) {
        return false;
      }
    }
    return true;
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static boolean isReady(URI address) throws InterruptedException {
    try {
      var request = HttpRequest.newBuilder(address).build();
      return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException notYet) {
      return false;
    }
  }
}
