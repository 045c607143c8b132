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
      "Authentication mechanism: tls for a client certificate; plain, scram-sha-256 or"
          + " scram-sha-512 for a username and password; oauthbearer for an OAuth 2.0 access"
          + " token; aws-msk-iam for Amazon MSK with the IAM role of the pod's ServiceAccount.")
  @Required
  public AuthenticationType type;

  @JsonPropertyDescription("Username, for plain and scram.")
  @Size(min = 1, max = 253)
  public String username;

  @JsonPropertyDescription(
      "Secret entry containing the password, for plain and scram. For a Strimzi KafkaUser, set"
          + " name to the KafkaUser's name and key to password.")
  public SecretKeyRef passwordSecret;

  @JsonPropertyDescription(
      "Secret entry containing the client certificate chain in PEM format, for tls. For a"
          + " Strimzi KafkaUser, set key to user.crt.")
  public SecretKeyRef certificateSecret;

  @JsonPropertyDescription(
      "Secret entry containing the client's private key in unencrypted PKCS#8 PEM format, for"
          + " tls. For a Strimzi KafkaUser, set key to user.key. With cert-manager, set"
          + " privateKey.encoding to PKCS8.")
  public SecretKeyRef keySecret;

  @JsonPropertyDescription(
      "URL of the token endpoint for the client credentials flow, for oauthbearer. The operator"
          + " uses this URL only if it is listed in the kafka.allowedTokenUrls chart value.")
  @Pattern("^https?://[^\\s/@?#,]+(/[^\\s?#,]*)?$")
  @Size(min = 8, max = 2048)
  public String tokenEndpointUrl;

  @JsonPropertyDescription("Client ID for the token endpoint, for oauthbearer.")
  @Size(min = 1, max = 253)
  public String clientId;

  @JsonPropertyDescription("Secret entry containing the OAuth client secret, for oauthbearer.")
  public SecretKeyRef clientSecret;

  @JsonPropertyDescription(
      "Scope to request for the access token, for oauthbearer. If unset, the token endpoint's"
          + " default applies.")
  @Size(min = 1, max = 1024)
  public String scope;

  @JsonPropertyDescription(
      "CA certificates used to verify the token endpoint, for oauthbearer. Defaults to the JVM's"
          + " truststore.")
  @Size(max = 16)
  public List<CertificateRef> tokenEndpointTrustedCertificates;

  @JsonPropertyDescription(
      "Path to an access token file, such as a projected service account token, for oauthbearer"
          + " without a token endpoint. Mount the file with template.volumes and"
          + " template.volumeMounts. Clients reload the file when the token expires.")
  @Pattern("^/[^\\s,]+$")
  @Size(min = 2, max = 1024)
  public String tokenFile;

  @JsonPropertyDescription(
      "SASL extensions sent with the token, for oauthbearer. Confluent Cloud requires"
          + " logicalCluster and identityPoolId. Names can contain only letters.")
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
