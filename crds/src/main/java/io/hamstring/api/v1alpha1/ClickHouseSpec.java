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
      "Address of the server's HTTP interface, such as http://clickhouse:8123 or "
          + "https://clickhouse:8443.")
  @Required
  @Pattern("^https?://[^\\s/@?#]+(/[^\\s?#]*)?$")
  @Size(min = 8, max = 2048)
  public String url;

  @JsonPropertyDescription(
      "Database for the tables. The workers create it if it does not exist. It must not "
          + "contain tables that HAMSTRING itself created.")
  @Default("default")
  @Pattern("^[A-Za-z_][A-Za-z0-9_]*$")
  @Size(min = 1, max = 128)
  public String database;

  @JsonPropertyDescription("User name. By default, ClickHouse's user default.")
  @Size(min = 1, max = 253)
  public String username;

  @JsonPropertyDescription("Secret entry with the user name. It is used if username is missing.")
  public SecretKeyRef usernameSecret;

  @JsonPropertyDescription(
      "Secret entry with the password. By default, the workers send no password.")
  public SecretKeyRef passwordSecret;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use usernameSecret and passwordSecret.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String credentialsSecret;

  @JsonPropertyDescription(
      "Certificates of the authorities that signed the server's certificate, for an https "
          + "address. By default, the workers trust the public authorities that Java knows.")
  @Size(max = 16)
  public List<CertificateRef> trustedCertificates;

  @JsonPropertyDescription("How long connecting to the server may take.")
  @ValidationRule("duration from 100ms to 10m")
  @Default("5s")
  public String connectTimeout;

  @JsonPropertyDescription("How long one insert may take.")
  @ValidationRule("duration from 100ms to 10m")
  @Default("15s")
  public String operationTimeout;

  @JsonPropertyDescription(
      "Maximum number of rows in one insert. Use a higher value if the pipeline writes "
          + "thousands of rows per second, because ClickHouse stores each insert separately at "
          + "first.")
  @Default("50")
  @Min(1)
  @Max(100000)
  public Integer batchSize;

  @JsonPropertyDescription(
      "Maximum number of Kafka records that a monitoring worker processes together.")
  @Default("500")
  @Min(1)
  @Max(100000)
  public Integer kafkaBatchSize;
}
