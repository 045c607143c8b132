import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Republishes records exported by {@code hamstring dead-letters -o json} to their original
 * partitions. Every run sends the entire file. See operator/docs/dead-letters.md for the risks.
 */
public final class SendAgain {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static int sent;

  private SendAgain() {}

  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length != 2) {
      System.err.println("Usage: java -cp 'lib/*' samples/SendAgain.java PROPERTIES RECORDS");
      System.exit(2);
    }
    System.setProperty("logback.configurationFile", "logback-local-run.xml");
    System.setProperty("hamstring.run.log", "/dev/null");
    try {
      send(read(Path.of(arguments[1])), client(Path.of(arguments[0])));
      System.out.println("Sent " + sent + " records.");
    } catch (ExecutionException failed) {
      System.err.printf(
          "Sent %d records. The next one has failed, but may have arrived: %s%n"
              + "Remove the records that were sent from the file before you try again.%n",
          sent, failed.getCause());
      System.exit(1);
    } catch (IOException | KafkaException invalid) {
      System.err.println((sent == 0 ? "Nothing was sent: " : "Sent " + sent + ": ") + invalid);
      System.exit(1);
    }
  }

  /** Checks the whole file before anything is sent. */
  private static List<ProducerRecord<byte[], byte[]>> read(Path file) throws IOException {
    var records = new ArrayList<ProducerRecord<byte[], byte[]>>();
    int number = 0;
    for (String line : Files.readAllLines(file)) {
      number++;
      try {
        if (!line.isBlank()) {
          records.add(record(line.replaceFirst("^\ufeff", "")));
        }
      } catch (IllegalArgumentException invalid) {
        throw new IOException(file + ", line " + number + ": " + invalid.getMessage(), invalid);
      }
    }
    return records;
  }

  private static ProducerRecord<byte[], byte[]> record(String line) throws IOException {
    var content = RecordJson.parse("unused", line.getBytes(UTF_8));
    JsonNode place = JSON.readTree(line);
    if (!place.has("value") && !place.has("valueBase64")) {
      throw new IllegalArgumentException("it has no value, which is null for a tombstone");
    }
    // If a record failed again during a replay, its topic and partition fields refer to the
    // dead-letter topic.
    if (!place.path("firstTopic").isTextual()
        || !place.get("firstTopic").equals(place.get("topic"))) {
      throw new IllegalArgumentException(
          "firstTopic is missing or is not the topic, so the partition is unknown; remove the line");
    }
    return new ProducerRecord<>(
        place.get("topic").asText(),
        place.path("partition").asInt(-1),
        content.timestamp(),
        content.key(),
        content.value(),
        content.headers());
  }

  private static Properties client(Path file) throws IOException {
    var client = new Properties();
    try (var in = Files.newInputStream(file)) {
      client.load(in);
    }
    // The Kafka client requires the token URL to be on its allow list, and also requires
    // Hamstring's bundled JWT validator.
    client.putIfAbsent("sasl.oauthbearer.jwt.validator.class", ClientJwtValidator.class.getName());
    String tokens = client.getProperty("sasl.oauthbearer.token.endpoint.url", "").strip();
    var allowed = System.getProperties();
    allowed.putIfAbsent("org.apache.kafka.sasl.oauthbearer.allowed.urls", tokens);
    allowed.putIfAbsent(
        "org.apache.kafka.sasl.oauthbearer.allowed.files", tokens.replaceFirst("^file:(//)?", ""));
    return client;
  }

  /**
   * Sends the records synchronously, one at a time, so that a failure leaves no gaps among the
   * records already sent.
   */
  private static void send(List<ProducerRecord<byte[], byte[]>> records, Properties client)
      throws ExecutionException, InterruptedException {
    client.put("linger.ms", "0");
    try (var producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (var record : records) {
        producer.send(record).get();
        sent++;
      }
    }
  }
}
