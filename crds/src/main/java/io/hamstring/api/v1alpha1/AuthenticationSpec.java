package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** How a client authenticates at the brokers. */
@ValidationRule(
    value =
        "!has(self.type) || self.type != 'tls' || has(self.certificateSecret) &&"
            + " has(self.keySecret) || has(self.certificateAndKey)",
    message = "type tls needs certificateSecret and keySecret")
@ValidationRule(
    value =
        "!has(self.type) || !(self.type in ['plain', 'scram-sha-256', 'scram-sha-512']) ||"
            + " has(self.username) && has(self.passwordSecret)",
    message = "types plain and scram need username and passwordSecret")
@ValidationRule(
    value =
        "!has(self.type) || self.type != 'oauthbearer' || (has(self.tokenFile) ?"
            + " !has(self.tokenEndpointUrl) : has(self.tokenEndpointUrl) && has(self.clientId) &&"
            + " has(self.clientSecret))",
    message =
        "type oauthbearer needs either tokenFile, or tokenEndpointUrl with clientId and"
            + " clientSecret")
public class AuthenticationSpec extends ApiObject {

  @JsonPropertyDescription(
      "Mechanism: tls for a client certificate; plain, scram-sha-256 or scram-sha-512 for a "
          + "user name and password; oauthbearer for an OAuth 2.0 access token; aws-msk-iam for "
          + "Amazon MSK with the IAM role of the pod's ServiceAccount.")
  @Required
  public AuthenticationType type;

  @JsonPropertyDescription("User name, for plain and scram.")
  @Size(min = 1, max = 253)
  public String username;

  @JsonPropertyDescription(
      "Secret entry with the password, for plain and scram. For a Strimzi KafkaUser, name "
          + "is the name of the KafkaUser and key is password.")
  public SecretKeyRef passwordSecret;

  @JsonPropertyDescription(
      "Secret entry with the client certificate and its chain in PEM format, for tls. For a "
          + "Strimzi KafkaUser, key is user.crt.")
  public SecretKeyRef certificateSecret;

  @JsonPropertyDescription(
      "Secret entry with the private key of the client certificate, for tls: PEM, PKCS#8, "
          + "without a password. For a Strimzi KafkaUser, key is user.key. With cert-manager, set "
          + "privateKey.encoding to PKCS8.")
  public SecretKeyRef keySecret;

  @JsonPropertyDescription(
      "Address from which clients get an access token with their client ID and secret, for "
          + "oauthbearer. The operator uses it only if the chart's value kafka.allowedTokenUrls "
          + "contains it.")
  @Pattern("^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$")
  @Size(min = 8, max = 2048)
  public String tokenEndpointUrl;

  @JsonPropertyDescription("Client ID for the token endpoint, for oauthbearer.")
  @Size(min = 1, max = 253)
  public String clientId;

  @JsonPropertyDescription(
      "Secret entry with the client secret for the token endpoint, for oauthbearer.")
  public SecretKeyRef clientSecret;

  @JsonPropertyDescription(
      "Scope of the access token, for oauthbearer. By default, the token endpoint decides.")
  @Size(min = 1, max = 1024)
  public String scope;

  @JsonPropertyDescription(
      "Certificates of the authorities that signed the certificate of the token endpoint, "
          + "for oauthbearer. By default, clients trust the public authorities that Java knows.")
  @Size(max = 16)
  public List<CertificateRef> tokenEndpointTrustedCertificates;

  @JsonPropertyDescription(
      "Path of a file with an access token, for oauthbearer, instead of a token endpoint. "
          + "Mount the file with template.volumes and template.volumeMounts, for example a "
          + "projected service account token. Clients read it again when the token expires.")
  @Pattern("^/[^\\s,]+$")
  @Size(min = 2, max = 1024)
  public String tokenFile;

  @JsonPropertyDescription(
      "SASL extensions that clients send with their token, for oauthbearer. Confluent Cloud needs "
          + "logicalCluster and identityPoolId. Names have only letters.")
  @Size(max = 16)
  public Map<String, String> extensions;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use certificateSecret and keySecret.")
  public CertificateAndKey certificateAndKey;

  /** The former way to name a client certificate and its key. */
  @Deprecated
  public static class CertificateAndKey extends ApiObject {

    @Required
    @JsonPropertyDescription("Deprecated: use certificateSecret.name and keySecret.name.")
    @Pattern(FieldFormats.OBJECT_NAME)
    @Size(min = 1, max = 253)
    public String secretName;

    @Required
    @JsonPropertyDescription("Deprecated: use certificateSecret.key.")
    @Pattern(FieldFormats.DATA_KEY)
    @Size(min = 1, max = 253)
    public String certificate;

    @Required
    @JsonPropertyDescription("Deprecated: use keySecret.key.")
    @Pattern(FieldFormats.DATA_KEY)
    @Size(min = 1, max = 253)
    public String key;
  }

  public enum AuthenticationType {
    @JsonProperty("tls")
    TLS,
    @JsonProperty("plain")
    PLAIN,
    @JsonProperty("scram-sha-256")
    SCRAM_SHA_256,
    @JsonProperty("scram-sha-512")
    SCRAM_SHA_512,
    @JsonProperty("oauthbearer")
    OAUTHBEARER,
    @JsonProperty("aws-msk-iam")
    AWS_MSK_IAM
  }
}
