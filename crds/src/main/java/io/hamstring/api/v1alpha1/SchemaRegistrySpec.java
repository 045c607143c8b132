package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A registry with the API of Confluent's Schema Registry. */
public class SchemaRegistrySpec extends ApiObject {

  @JsonPropertyDescription(
      "Address of the registry's API, such as https://schema-registry:8081. For Apicurio, "
          + "include the path of its Confluent API, such as /apis/ccompat/v6.")
  @Required
  @Pattern("^https?://[^\\s/@?#]+(/[^\\s?#]*)?$")
  @Size(min = 8, max = 2048)
  public String url;

  @JsonPropertyDescription("User name or API key for basic authentication.")
  @Size(min = 1, max = 253)
  public String username;

  @JsonPropertyDescription("Secret entry with the user name. It is used if username is missing.")
  public SecretKeyRef usernameSecret;

  @JsonPropertyDescription("Secret entry with the user's password.")
  public SecretKeyRef passwordSecret;

  @JsonPropertyDescription(
      "Certificates of the authorities that signed the registry's certificate, for an https "
          + "address. By default, the workers trust the public authorities that Java knows.")
  @Size(max = 16)
  public List<CertificateRef> trustedCertificates;

  @JsonPropertyDescription(
      "How records become JSON and keys. Use v2 for a new pipeline: it names the records of "
          + "unions, and gives text keys without quotes. The default is v1, because a change "
          + "can alter the keys and values that your tables and topics hold.")
  public Mapping mapping;

  public enum Mapping {
    @JsonProperty("v1")
    V1,
    @JsonProperty("v2")
    V2
  }
}
