package io.hamstring.cli.inspect;

import com.google.common.base.Throwables;
import io.hamstring.cli.cluster.ClusterOptions;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.contract.settings.WorkerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import picocli.CommandLine.Option;

/** The options for the connection to Kafka. They have the names that Kafka's own tools use. */
final class KafkaOptions {

  private static final List<String> ASSERTION_FILES =
      List.of(
          SaslConfigs.SASL_OAUTHBEARER_ASSERTION_FILE,
          SaslConfigs.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE,
          SaslConfigs.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE);

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description =
          "Kafka listener that is reachable from this machine. Default: bootstrap.servers from"
              + " --command-config if given, otherwise the pipeline's address.")
  private String bootstrapServer;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "Kafka client properties file for TLS and authentication.")
  private Path commandConfig;

  /** A command's action, which reads from Kafka. */
  @FunctionalInterface
  interface Task {
    void run(TopicReader reader) throws IOException;
  }

  /**
   * Runs the task with a reader.
   *
   * @throws IOException with the cause and its remedy
   */
  void read(WorkerSettings settings, ClusterOptions cluster, Task task) throws IOException {
    var kafka = connection(settings);
    cluster.note(
        "reading from Kafka at %s for pipeline %s/%s in the Kubernetes context %s"
            .formatted(kafka, settings.namespace(), settings.pipeline(), cluster.context()));
    try (var reader = new TopicReader(kafka, cluster::note)) {
      task.run(reader);
    } catch (KafkaException failure) {
      throw new IOException(explain(failure, kafka), failure);
    }
  }

  private KafkaConnection connection(WorkerSettings settings) throws IOException {
    if (commandConfig == null) {
      return KafkaConnection.plaintext(
          Objects.requireNonNullElse(bootstrapServer, settings.kafka().bootstrapServers()));
    }
    var properties = properties();
    // Never fall back to the pipeline's address here, or anyone who can edit the pipeline could
    // redirect the user's credentials.
    var address = bootstrapServer == null ? properties.get("bootstrap.servers") : bootstrapServer;
    if (address == null) {
      throw new IOException(
          ("%s has no bootstrap.servers; add the property, or pass --bootstrap-server. The"
                  + " pipeline uses %s")
              .formatted(commandConfig, settings.kafka().bootstrapServers()));
    }
    properties.keySet().removeIf(name -> name.startsWith("group."));
    allowTokenSource(properties);
    // Default to a JWT validator that works without jose4j. Kafka's default validator requires that
    // library, which is shipped only with brokers and Kafka's own tools.
    properties.putIfAbsent(
        SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, ClientJwtValidator.class.getName());
    return new KafkaConnection(address, properties);
  }

  /**
   * Adds the configured OAuth token URL and files to the Kafka client's two allowlists, which are
   * empty by default.
   */
  private static void allowTokenSource(Map<String, String> properties) {
    var url = properties.getOrDefault(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL, "");
    allow("urls", url);
    if (url.startsWith("file:")) {
      allow("files", url.replaceFirst("^file:(//)?", ""));
    }
    ASSERTION_FILES.forEach(name -> allow("files", properties.getOrDefault(name, "")));
  }

  private static void allow(String list, String source) {
    if (!source.isBlank()) {
      System.getProperties()
          .merge(
              "org.apache.kafka.sasl.oauthbearer.allowed." + list,
              source.strip(),
              (allowed, added) -> allowed + "," + added);
    }
  }

  private Map<String, String> properties() throws IOException {
    var properties = new Properties();
    try (var in = Files.newInputStream(commandConfig)) {
      properties.load(in);
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new IOException(
          "--command-config: %s is not a readable properties file".formatted(commandConfig),
          unreadable);
    }
    var byName = new HashMap<String, String>();
    properties
        .stringPropertyNames()
        .forEach(name -> byName.put(name, properties.getProperty(name)));
    // Reject non-ASCII property names, which result from a byte order mark or UTF-16. Kafka would
    // ignore such properties, even the one that enables TLS.
    if (byName.keySet().stream().anyMatch(name -> !name.matches("\\p{Print}*"))) {
      throw new IOException(
          ("--command-config: %s contains a non-ASCII property name; save the file as plain text"
                  + " without a byte order mark")
              .formatted(commandConfig));
    }
    return byName;
  }

  private static String explain(KafkaException failure, KafkaConnection kafka) {
    if (failure instanceof TimeoutException) {
      return ("Kafka at %s is not responding; pass --bootstrap-server with a listener whose"
              + " advertised addresses are reachable from this machine, and --command-config if"
              + " TLS or authentication is required. If both are correct, authentication or DNS"
              + " may be slow: set default.api.timeout.ms=30000 in the properties file")
          .formatted(kafka);
    }
    if (failure instanceof TopicAuthorizationException denied) {
      return ("your Kafka user is not authorized to read %s; request the Read permission on the"
              + " topic")
          .formatted(String.join(", ", denied.unauthorizedTopics()));
    }
    if (failure instanceof OffsetOutOfRangeException) {
      return "Kafka deleted records before they could be read; run the command again";
    }
    var cause = Throwables.getRootCause(failure);
    if (failure instanceof AuthenticationException) {
      return "authentication to Kafka at %s failed (%s); check --command-config"
          .formatted(kafka, cause.getMessage());
    }
    // Omit the JAAS parser's message, which can contain part of the password.
    if (Stream.of(cause.getStackTrace())
        .anyMatch(
            frame -> frame.getClassName().startsWith("org.apache.kafka.common.security.Jaas"))) {
      return "--command-config: sasl.jaas.config is missing or invalid; write it as: MODULE required username=\"NAME\" password=\"PASSWORD\";";
    }
    return "cannot read from Kafka at %s (%s: %s); check --bootstrap-server and --command-config"
        .formatted(kafka, cause.getClass().getSimpleName(), cause.getMessage());
  }
}
