package io.hamstring.e2e.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.cli.watch.CommittedReader;
import io.hamstring.contract.names.WorkerPodConstants;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The programs that the test of rollouts and replays runs in pods, with the samples' image. */
@Command(name = "changes-test")
public final class ChangesTestMain {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern RECORD_ID = Pattern.compile("r([0-9]+)\\.example\\.org");
  private static final String LOG_LINE =
      "{\"ts\":%d,\"id.orig_h\":\"192.0.2.1\",\"id.resp_h\":\"198.51.100.53\",\"query\":\"r%d.example.org\",\"qtype_name\":\"A\",\"rcode_name\":\"NOERROR\"}";
  private static final Path CONTROL = Path.of("/control");
  private static final Path SPIKE = CONTROL.resolve("spike");
  private static final int RECORDS_PER_SECOND = 10;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ChangesTestMain()).execute(arguments));
  }

  /**
   * Sends numbered records to {@code NAME-in} of each pipeline, and reads {@code NAME-out} and
   * {@code NAME-dead}. Prints a line each second for each pipeline, until this process is stopped.
   * While the file {@code /control/NAME.paused} exists, a pipeline gets no records, and with {@code
   * NAME.skewed} only in its first partition.
   */
  @Command
  void traffic(
      @Parameters String bootstrapServers, @Parameters(arity = "1..*") List<String> pipelines) {
    var tallies = new TreeMap<String, RecordTally>();
    pipelines.forEach(name -> tallies.put(name, new RecordTally()));
    var results =
        pipelines.stream().flatMap(name -> Stream.of(name + "-out", name + "-dead")).toList();
    try (var reader = new CommittedReader(bootstrapServers, results);
        var producer = patientProducer(bootstrapServers)) {
      double next = now();
      for (long round = 1; ; round++) {
        tallies.forEach(
            (name, tally) -> {
              if (Files.exists(CONTROL.resolve(name + ".paused"))) {
                return;
              }
              Integer partition = Files.exists(CONTROL.resolve(name + ".skewed")) ? 0 : null;
              int id = tally.send(now());
              var line = LOG_LINE.formatted(Instant.now().getEpochSecond(), id);
              producer.send(
                  new ProducerRecord<>(name + "-in", partition, Integer.toString(id), line));
            });
        next += 1.0 / RECORDS_PER_SECOND;
        do {
          reader.poll(Duration.ofMillis(50)).forEach(record -> count(record, tallies));
        } while (now() < next);
        if (round % RECORDS_PER_SECOND == 0) {
          tallies.forEach((name, tally) -> System.out.println(name + " " + tally.describe(now())));
        }
      }
    }
  }

  /** A record that the producer gave up in an outage would look as if the stage had lost it. */
  private static KafkaProducer<String, String> patientProducer(String bootstrapServers) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers", bootstrapServers,
            "max.block.ms", Integer.MAX_VALUE,
            "delivery.timeout.ms", Integer.MAX_VALUE),
        new StringSerializer(),
        new StringSerializer());
  }

  private static double now() {
    return System.nanoTime() / 1e9;
  }

  private static void count(
      ConsumerRecord<byte[], byte[]> record, Map<String, RecordTally> tallies) {
    var found = RECORD_ID.matcher(new String(record.value(), StandardCharsets.UTF_8));
    if (found.find()) {
      var topic = record.topic();
      var tally = tallies.get(topic.substring(0, topic.lastIndexOf('-')));
      int id = Integer.parseInt(found.group(1));
      if (topic.endsWith("-dead")) {
        tally.addDeadLetter(id);
      } else {
        tally.addOutput(id);
      }
    }
  }

  /** Keeps one core busy until this process is stopped. */
  @Command
  void spin() {
    while (!Thread.interrupted()) {
      Thread.onSpinWait();
    }
  }

  /**
   * A sidecar that copies records, but rejects those whose value contains this pattern. The file
   * {@code /control/spike} makes one request need 300 MiB.
   */
  @Command
  void sidecar(@Parameters Pattern rejected) throws IOException, InterruptedException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    int port = Integer.parseInt(System.getenv(WorkerPodConstants.SIDECAR_PORT_VARIABLE));
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (Files.exists(SPIKE) && Files.deleteIfExists(SPIKE)) {
              Arrays.fill(new byte[300 << 20], (byte) 1);
            }
            var body =
                JSON.writeValueAsBytes(answer(JSON.readTree(exchange.getRequestBody()), rejected));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    Thread.currentThread().join();
  }

  private static JsonNode answer(JsonNode request, Pattern rejected) {
    var answer = JSON.createObjectNode().put("requestId", request.path("requestId").asText());
    var outputs = answer.putArray("outputs");
    var rejections = answer.putArray("rejections");
    for (var record : request.path("records")) {
      if (rejected.matcher(record.path("value").toString()).find()) {
        rejections.addObject().put("reason", "the test rejects it").set("id", record.get("id"));
      } else {
        var output = outputs.addObject();
        output.set("value", record.get("value"));
        output.putArray("sources").add(record.get("id"));
      }
    }
    return answer;
  }
}
