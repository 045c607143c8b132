package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** The ClickHouse server for monitoring data. */
public class ClickHouseSpec extends ApiObject {

  @JsonPropertyDescription(
      "URL of the ClickHouse HTTP interface, such as http://clickhouse:8123 or"
          + " https://clickhouse:8443.")
  @Required
  @Pattern("^https?://[^\\s/@?#]+(/[^\\s?#]*)?$")
  @Size(min = 8, max = 2048)
  public String url;

  @JsonPropertyDescription(
      "Database for the monitoring tables, created automatically if it does not exist. Must not"
          + " contain tables created by HAMSTRING itself.")
  @Default("default")
  @Pattern("^[A-Za-z_][A-Za-z0-9_]*$")
  @Size(min = 1, max = 128)
  public String database;

  @JsonPropertyDescription("Username. Defaults to the ClickHouse user named default.")
  @Size(min = 1, max = 253)
  public String username;

  @JsonPropertyDescription(
      "Secret entry containing the username. Used only if username is not set.")
  public SecretKeyRef usernameSecret;

  @JsonPropertyDescription("Secret entry containing the password. If unset, no password is sent.")
  public SecretKeyRef passwordSecret;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use usernameSecret and passwordSecret.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String credentialsSecret;

  @JsonPropertyDescription(
      "CA certificates used to verify the server, for an https URL. Defaults to the JVM's"
          + " truststore.")
  @Size(max = 16)
  public List<CertificateRef> trustedCertificates;

  @JsonPropertyDescription("Connection timeout.")
  @ValidationRule("duration from 100ms to 10m")
  @Default("5s")
  public String connectTimeout;

  @JsonPropertyDescription("Timeout for each insert.")
  @ValidationRule("duration from 100ms to 10m")
  @Default("15s")
  public String operationTimeout;

  @JsonPropertyDescription(
      "Maximum number of rows per insert. Increase this value if the pipeline writes thousands"
          + " of rows per second, because ClickHouse initially stores each insert as a separate"
          + " part.")
  @Default("50")
  @Min(1)
  @Max(100000)
  public Integer batchSize;

  @JsonPropertyDescription("Maximum number of Kafka records per batch in a monitoring worker.")
  @Default("500")
  @Min(1)
  @Max(100000)
  public Integer kafkaBatchSize;
}
