package io.hamstring.contract.settings;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * How a client connects to the brokers and authenticates. It contains only the names of files with
 * certificates, keys and passwords, so it can be logged.
 *
 * @param trustedCertificateFiles PEM files with the certificate authorities of the brokers; empty
 *     for those that Java trusts; ignored without TLS
 */
public record KafkaSecurity(
    Transport transport, List<String> trustedCertificateFiles, ClientCredentials credentials) {

  /** No encryption and no authentication. */
  public static final KafkaSecurity NONE =
      new KafkaSecurity(Transport.PLAINTEXT, List.of(), ClientCredentials.NONE);

  /** The client settings that {@link #clientSettings} sets, so users must not set them. */
  public static final List<String> RESERVED_CLIENT_SETTINGS =
      List.of(
          "sasl.jaas.config",
          "sasl.login.callback.handler.class",
          "sasl.mechanism",
          "sasl.oauthbearer.client.credentials.client.id",
          "sasl.oauthbearer.client.credentials.client.secret",
          "sasl.oauthbearer.jwt.validator.class",
          "sasl.oauthbearer.scope",
          "sasl.oauthbearer.token.endpoint.url",
          "security.protocol",
          "ssl.key.password",
          "ssl.keystore.certificate.chain",
          "ssl.keystore.key",
          "ssl.keystore.location",
          "ssl.keystore.password",
          "ssl.keystore.type",
          "ssl.truststore.certificates",
          "ssl.truststore.location",
          "ssl.truststore.password",
          "ssl.truststore.type");

  private static final String OAUTHBEARER =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearer";

  private static final String CLIENT_JWT_VALIDATOR =
      "org.apache.kafka.common.security.oauthbearer.ClientJwtValidator";

  public KafkaSecurity {
    trustedCertificateFiles = List.copyOf(trustedCertificateFiles);
    if (credentials.mechanism() == Mechanism.TLS && transport != Transport.TLS) {
      throw new IllegalArgumentException("a client certificate needs TLS");
    }
  }

  public enum Transport {
    PLAINTEXT,
    TLS
  }

  public enum Mechanism {
    NONE,
    /** With a client certificate. */
    TLS,
    /** With user name and password, which are sent unencrypted. */
    PLAIN,
    /** With user name and password; only salted hashes are sent. */
    SCRAM_SHA_256,
    SCRAM_SHA_512,
    /** With an OAuth 2.0 access token. */
    OAUTHBEARER,
    /** With a request that is signed with the AWS credentials of the process. */
    AWS_MSK_IAM;

    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isSasl() {
      return this != NONE && this != TLS;
    }

    public boolean usesPassword() {
      return this == PLAIN || this == SCRAM_SHA_256 || this == SCRAM_SHA_512;
    }
  }

  /**
   * The credentials of the client. Files that the mechanism does not use are null.
   *
   * @param username user name, or the client ID for the token endpoint
   * @param passwordFile file with the password or client secret; a line break at its end is ignored
   * @param certificateFile PEM file that starts with the client's certificate
   * @param keyFile PEM file with an unencrypted PKCS#8 key
   * @param tokens where the client gets access tokens, or null
   */
  public record ClientCredentials(
      Mechanism mechanism,
      String username,
      String passwordFile,
      String certificateFile,
      String keyFile,
      TokenSource tokens) {

    public static final ClientCredentials NONE = of(Mechanism.NONE);

    /** For a mechanism that needs no settings. */
    public static ClientCredentials of(Mechanism mechanism) {
      return new ClientCredentials(mechanism, null, null, null, null, null);
    }

    public static ClientCredentials password(
        Mechanism mechanism, String username, String passwordFile) {
      return new ClientCredentials(mechanism, username, passwordFile, null, null, null);
    }

    public static ClientCredentials certificate(String certificateFile, String keyFile) {
      return new ClientCredentials(Mechanism.TLS, null, null, certificateFile, keyFile, null);
    }

    public static ClientCredentials tokens(
        String clientId, String clientSecretFile, TokenSource tokens) {
      return new ClientCredentials(
          Mechanism.OAUTHBEARER, clientId, clientSecretFile, null, null, tokens);
    }

    public static ClientCredentials tokenFile(String path, Map<String, String> extensions) {
      return tokens(null, null, new TokenSource("file://" + path, null, List.of(), extensions));
    }
  }

  /**
   * Where a client gets access tokens.
   *
   * @param url token endpoint, or a {@code file://} URL of a file with a token
   * @param scope scope of the tokens, or null
   * @param trustedCertificateFiles PEM files with the certificate authorities of the endpoint;
   *     empty for those that Java trusts
   * @param extensions SASL extensions that the client sends with each token
   */
  public record TokenSource(
      String url,
      String scope,
      List<String> trustedCertificateFiles,
      Map<String, String> extensions) {

    public TokenSource {
      trustedCertificateFiles = List.copyOf(trustedCertificateFiles);
      extensions = Collections.unmodifiableMap(new TreeMap<>(extensions));
    }
  }

  /** The settings for a Kafka client. They contain secrets and must not be logged. */
  public Map<String, String> clientSettings(UnaryOperator<String> contents) {
    var settings = new TreeMap<String, String>();
    if (transport == Transport.PLAINTEXT && !credentials.mechanism.isSasl()) {
      return settings;
    }
    settings.put("security.protocol", securityProtocol());
    if (transport == Transport.TLS && !trustedCertificateFiles.isEmpty()) {
      settings.put("ssl.truststore.type", "PEM");
      settings.put("ssl.truststore.certificates", joined(trustedCertificateFiles, contents));
    }
    if (credentials.mechanism == Mechanism.TLS) {
      settings.put("ssl.keystore.type", "PEM");
      settings.put(
          "ssl.keystore.certificate.chain", contents.apply(credentials.certificateFile).strip());
      settings.put("ssl.keystore.key", contents.apply(credentials.keyFile).strip());
    }
    if (credentials.mechanism.isSasl()) {
      settings.put("sasl.mechanism", credentials.mechanism.id().toUpperCase(Locale.ROOT));
      settings.put("sasl.jaas.config", jaasConfig(contents));
    }
    if (credentials.mechanism == Mechanism.OAUTHBEARER) {
      settings.put("sasl.login.callback.handler.class", OAUTHBEARER + "LoginCallbackHandler");
      // The default validator needs jose4j, which only brokers have.
      settings.put("sasl.oauthbearer.jwt.validator.class", CLIENT_JWT_VALIDATOR);
      settings.put("sasl.oauthbearer.token.endpoint.url", credentials.tokens.url);
    }
    if (credentials.mechanism == Mechanism.AWS_MSK_IAM) {
      settings.put("sasl.mechanism", "AWS_MSK_IAM");
      settings.put("sasl.client.callback.handler.class", "io.hamstring.aws.PodCredentialsHandler");
    }
    return settings;
  }

  private static String joined(List<String> files, UnaryOperator<String> contents) {
    return String.join("\n", files.stream().map(contents).map(String::strip).toList());
  }

  private String securityProtocol() {
    if (credentials.mechanism.isSasl()) {
      return transport == Transport.TLS ? "SASL_SSL" : "SASL_PLAINTEXT";
    }
    return "SSL";
  }

  private String jaasConfig(UnaryOperator<String> contents) {
    var options = new LinkedHashMap<String, String>();
    var isToken = credentials.mechanism == Mechanism.OAUTHBEARER;
    if (credentials.passwordFile != null) {
      options.put(isToken ? "clientId" : "username", credentials.username);
      options.put(
          isToken ? "clientSecret" : "password",
          contents.apply(credentials.passwordFile).replaceFirst("\\R\\z", ""));
    }
    if (isToken && credentials.tokens.scope != null) {
      options.put("scope", credentials.tokens.scope);
    }
    if (isToken && !credentials.tokens.trustedCertificateFiles.isEmpty()) {
      options.put("ssl.truststore.type", "PEM");
      options.put(
          "ssl.truststore.certificates",
          joined(credentials.tokens.trustedCertificateFiles, contents));
    }
    if (isToken) {
      credentials.tokens.extensions.forEach(
          (name, value) -> options.put("extension_" + name, value));
    }
    return loginModule()
        + " required"
        + options.entrySet().stream()
            .map(option -> " " + option.getKey() + "=" + quoted(option.getValue()))
            .collect(Collectors.joining())
        + ";";
  }

  private String loginModule() {
    return switch (credentials.mechanism) {
      case PLAIN -> "org.apache.kafka.common.security.plain.PlainLoginModule";
      case OAUTHBEARER -> OAUTHBEARER + "LoginModule";
      case AWS_MSK_IAM -> "software.amazon.msk.auth.iam.IAMLoginModule";
      default -> "org.apache.kafka.common.security.scram.ScramLoginModule";
    };
  }

  private static String quoted(String text) {
    return '"'
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  /** The section {@code kafka_security} of the worker's configuration; empty without security. */
  Map<String, Object> toDocument() {
    var document = new LinkedHashMap<String, Object>();
    if (transport == Transport.TLS) {
      document.put("tls", true);
      put(document, "trusted_certificate_files", trustedCertificateFiles);
    }
    if (credentials.mechanism != Mechanism.NONE) {
      document.put("mechanism", credentials.mechanism.id());
      put(document, "username", credentials.username);
      put(document, "password_file", credentials.passwordFile);
      put(document, "certificate_file", credentials.certificateFile);
      put(document, "key_file", credentials.keyFile);
      var tokens = credentials.tokens;
      if (tokens != null) {
        put(document, "token_url", tokens.url());
        put(document, "token_scope", tokens.scope());
        put(document, "token_trusted_certificate_files", tokens.trustedCertificateFiles());
        put(document, "token_extensions", tokens.extensions());
      }
    }
    return document;
  }

  private static void put(Map<String, Object> document, String key, Object value) {
    if (value != null && !List.of().equals(value) && !Map.of().equals(value)) {
      document.put(key, value);
    }
  }

  static KafkaSecurity parse(ConfigSection security) {
    var transport = security.flag("tls", false) ? Transport.TLS : Transport.PLAINTEXT;
    var trusted = security.texts("trusted_certificate_files");
    if (transport == Transport.PLAINTEXT && !trusted.isEmpty()) {
      security.problem("trusted_certificate_files", "needs tls: true");
    }
    var mechanism =
        security.choice("mechanism", List.of(Mechanism.values()), Mechanism::id, Mechanism.NONE);
    if (mechanism == Mechanism.TLS && transport == Transport.PLAINTEXT) {
      security.problem("tls", "must be true for the mechanism tls");
      return KafkaSecurity.NONE;
    }
    return new KafkaSecurity(transport, trusted, login(security, mechanism));
  }

  private static ClientCredentials login(ConfigSection security, Mechanism mechanism) {
    if (mechanism == Mechanism.TLS) {
      return ClientCredentials.certificate(
          security.requiredText("certificate_file"), security.requiredText("key_file"));
    }
    if (mechanism == Mechanism.OAUTHBEARER) {
      var url = security.requiredText("token_url");
      var isFile = url != null && url.startsWith("file:");
      return ClientCredentials.tokens(
          isFile ? security.text("username", null) : security.requiredText("username"),
          isFile ? security.text("password_file", null) : security.requiredText("password_file"),
          new TokenSource(
              url,
              security.text("token_scope", null),
              security.texts("token_trusted_certificate_files"),
              security.section("token_extensions").asTexts()));
    }
    return mechanism.usesPassword()
        ? ClientCredentials.password(
            mechanism, security.requiredText("username"), security.requiredText("password_file"))
        : ClientCredentials.of(mechanism);
  }
}
