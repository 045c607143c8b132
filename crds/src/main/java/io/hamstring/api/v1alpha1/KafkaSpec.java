package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** How the pipeline uses Kafka. */
@ValidationRule(
    value =
        "has(self.tls) || "
            + "(!has(self.authentication) || !has(self.authentication.type) || "
            + "self.authentication.type != 'tls') && "
            + "(!has(self.admin) || !has(self.admin.authentication) || "
            + "!has(self.admin.authentication.type) || "
            + "self.admin.authentication.type != 'tls')",
    message = "authentication of type tls needs kafka.tls; use tls: {} to trust public authorities")
public class KafkaSpec extends ApiObject {

  @JsonPropertyDescription(
      "Addresses of one or more brokers, as host:port, separated by commas. A host without "
          + "a domain, such as kafka, is a Service in the namespace of the pipeline.")
  @Required
  @Pattern(FieldFormats.BOOTSTRAP)
  @Size(min = 3, max = 2048)
  public String bootstrapServers;

  @JsonPropertyDescription(
      "Protocol of the consumer groups: consumer (KIP-848) needs brokers 4.0 or newer, "
          + "classic works with brokers 3.7 or newer.")
  @Default("consumer")
  public GroupProtocol groupProtocol;

  @JsonPropertyDescription(
      "Where a stage starts if its consumer group has no committed offset: earliest, "
          + "latest, or none. With none, the workers report the missing offset and wait.")
  @Default("earliest")
  public AutoOffsetReset autoOffsetReset;

  @JsonPropertyDescription(
      "Encrypts connections to the brokers. Use an empty object, tls: {}, for brokers with "
          + "certificates of a public authority. By default, connections are not encrypted.")
  public TlsSpec tls;

  @JsonPropertyDescription(
      "Credentials of the workers. By default, they connect without authentication.")
  public AuthenticationSpec authentication;

  @JsonPropertyDescription("Lets workers read from the nearest replica instead of the leader.")
  public RackSpec rack;

  @JsonPropertyDescription("Settings for the operator's own connection to Kafka.")
  public AdminSpec admin;

  @JsonPropertyDescription("How the operator creates the topics of the pipeline.")
  @Default("{}")
  public TopicsSpec topics;

  @JsonPropertyDescription(
      "Additional settings of the Kafka consumers, such as fetch.max.wait.ms. Settings that "
          + "have a field in this spec, or that exactly-once processing depends on, are rejected.")
  public JsonNode consumerConfig;

  @JsonPropertyDescription(
      "Additional settings of the Kafka producers, such as compression.type. Settings that "
          + "have a field in this spec, or that exactly-once processing depends on, are rejected.")
  public JsonNode producerConfig;

  public enum GroupProtocol {
    @JsonProperty("consumer")
    CONSUMER,
    @JsonProperty("classic")
    CLASSIC
  }

  public enum AutoOffsetReset {
    @JsonProperty("earliest")
    EARLIEST,
    @JsonProperty("latest")
    LATEST,
    @JsonProperty("none")
    NONE
  }

  public static class TlsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Certificates of the authorities that signed the brokers' certificates. By default, "
            + "the clients trust the public authorities that Java knows.")
    @Size(max = 16)
    public List<CertificateRef> trustedCertificates;
  }

  public static class RackSpec extends ApiObject {

    @JsonPropertyDescription(
        "Pod label that contains the zone, usually topology.kubernetes.io/zone. Its value "
            + "becomes client.rack. Kubernetes 1.35 and newer copy this label from the node to its "
            + "pods; 1.33 and 1.34 do so with the feature gate PodTopologyLabelsAdmission. Pods "
            + "without the label read from the leaders.")
    @Required
    @Pattern(FieldFormats.LABEL_KEY)
    @Size(min = 1, max = 317)
    public String topologyKey;
  }

  public static class AdminSpec extends ApiObject {

    @JsonPropertyDescription(
        "Credentials of the operator. With credentials of its own, the operator can have "
            + "administrative permissions that the workers lack. By default, it uses the "
            + "credentials of the workers.")
    public AuthenticationSpec authentication;
  }

  public static class TopicsSpec extends ApiObject {

    @JsonPropertyDescription(
        "Whether the operator creates missing topics and adds missing partitions. It never "
            + "deletes topics or partitions.")
    @Default("true")
    public Boolean create;

    @JsonPropertyDescription(
        "Prefix for the names of topics that the pipeline writes and that the spec does not "
            + "name: those between stages, hamstring_alerts and the monitoring topics. With "
            + "different prefixes, several copies of a pipeline can use the same Kafka cluster. "
            + "Changing the prefix of a running pipeline creates new topics, and records in the old "
            + "ones are not processed.")
    @Pattern(FieldFormats.TOPIC)
    @Size(min = 1, max = 100)
    public String prefix;

    @JsonPropertyDescription(
        "Partitions of each new topic. The operator also adds missing partitions to the topics "
            + "between stages, and to other existing topics only with growExisting. Records with "
            + "the same key can then be in different partitions.")
    @Default("6")
    @Min(1)
    @Max(10000)
    public Integer partitions;

    @JsonPropertyDescription(
        "Whether the operator adds missing partitions to existing topics that others may use: "
            + "inputs, outputs, dead-letter topics and the audit topic. The input of your own stage "
            + "with state needs it too, because keys would lose their state. Kafka cannot undo this, "
            + "and keys move to other partitions for all users of the topic. By default, these "
            + "topics stay as they are.")
    public Boolean growExisting;

    @JsonPropertyDescription(
        "Replicas of each partition of a new topic. If Kafka refuses this number because it has "
            + "too few brokers, the topic gets as many replicas as Kafka accepts, and an Event says so.")
    @Default("3")
    @Min(1)
    @Max(15)
    public Integer replicationFactor;

    @JsonPropertyDescription(
        "Kafka's topic settings, such as retention.ms, for topics that the operator creates. "
            + "Without retention.ms, a new topic between stages keeps records at least as long as "
            + "the topics that they come from.")
    public JsonNode config;
  }
}
