package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets in the formats that Strimzi's operators write. */
class SecretResolverTest {

  private static final String CERTIFICATE =
      "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nMIGH\n-----END PRIVATE KEY-----\n";

  private static final String SCRAM =
      """
      bootstrapServers: 'kafka:9093'
      tls: {trustedCertificates: [{name: my-cluster-cluster-ca-cert, key: ca.crt}]}
      authentication:
        type: scram-sha-512
        username: dns
        passwordSecret: {name: dns, key: password}
      """;

  private static final String MUTUAL =
      """
      bootstrapServers: 'kafka:9093'
      tls: {trustedCertificates: [{name: my-cluster-cluster-ca-cert, key: ca.crt}]}
      authentication:
        type: tls
        certificateSecret: {name: dns, key: user.crt}
        keySecret: {name: dns, key: user.key}
      """;

  private final Map<Source, SecretContent> contents = new HashMap<>();

  SecretResolverTest() {
    secret("my-cluster-cluster-ca-cert", "ca.crt", CERTIFICATE, "ca.p12", "…", "ca.password", "x");
    secret("dns", "password", "s3cret", "sasl.jaas.config", "…LoginModule required …;");
  }

  private void secret(String name, String... keysAndValues) {
    var data = new HashMap<String, byte[]>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      data.put(keysAndValues[i], keysAndValues[i + 1].getBytes(StandardCharsets.UTF_8));
    }
    contents.put(Source.secret(name), SecretContent.of(data));
  }

  private void userWithCertificate() {
    secret(
        "dns",
        "ca.crt",
        CERTIFICATE,
        "user.crt",
        CERTIFICATE,
        "user.key",
        KEY,
        "user.p12",
        "…",
        "user.password",
        "x");
  }

  private SpecResolution check(String kafka) {
    return SecretResolver.resolve(TestSpecs.with("/kafka", kafka), contents);
  }

  private Pipeline pipeline(String kafka) {
    return check(kafka).pipeline().orElseThrow();
  }

  @Test
  void passwordSecretOfStrimziUserIsAccepted() {
    var client = pipeline(SCRAM).access().operatorClient();

    assertThat(client)
        .containsEntry("security.protocol", "SASL_SSL")
        .containsEntry("ssl.truststore.certificates", CERTIFICATE.strip());
    assertThat(client.get("sasl.jaas.config")).contains("username=\"dns\"", "s3cret");
  }

  @Test
  void certificateSecretOfStrimziUserIsAccepted() {
    userWithCertificate();

    assertThat(pipeline(MUTUAL).access().operatorClient())
        .containsEntry("security.protocol", "SSL")
        .containsEntry("ssl.keystore.key", KEY.strip());
  }

  @Test
  void operatorCanHaveItsOwnCredentials() {
    secret("admin", "password", "adm1n");
    var kafka =
        SCRAM
            + "admin: {authentication: {type: plain, username: root, passwordSecret: {name:"
            + " admin, key: password}}}\n";
    var pipeline = pipeline(kafka);

    assertThat(pipeline.access().operatorClient().get("sasl.jaas.config"))
        .contains("PlainLoginModule", "root", "adm1n")
        .doesNotContain("s3cret");
    assertThat(pipeline.kafka().security().credentials().username()).isEqualTo("dns");
    var hash = pipeline.stages().get(0).secretsHash();
    secret("admin", "password", "another");
    assertThat(pipeline(kafka).stages().get(0).secretsHash())
        .as("workers do not see the operator's password")
        .isEqualTo(hash);
  }

  @Test
  void operatorClientInheritsConnectionSettings() {
    var kafka =
        SCRAM + "consumerConfig: {ssl.endpoint.identification.algorithm: '', fetch.min.bytes: 2}";

    assertThat(pipeline(kafka).access().operatorClient())
        .containsEntry("ssl.endpoint.identification.algorithm", "")
        .doesNotContainKey("fetch.min.bytes");
  }

  @ParameterizedTest(name = "{0} {1}={2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          dns | passwort | s3cret  | spec.kafka.authentication.passwordSecret: refers to key 'password', which Secret 'dns' does not have (it has: passwort); add the key or correct the name; the operator detects the change automatically
          dns | password | `  `    | spec.kafka.authentication.passwordSecret: refers to key 'password' of Secret 'dns', which is empty; set the password there
          my-cluster-cluster-ca-cert | ca.crt | hello | spec.kafka.tls.trustedCertificates[0]: refers to key 'ca.crt' of Secret 'my-cluster-cluster-ca-cert', which has no PEM certificate; add the certificate there
          """)
  void unusableSecretKeyIsReportedWithoutItsValue(
      String secret, String key, String value, String problem) {
    secret(secret, key, value);

    assertThat(check(SCRAM).problems()).containsExactly(problem);
  }

  @Test
  void missingSecretIsReportedWithItsKey() {
    contents.remove(Source.secret("dns"));

    assertThat(check(SCRAM).problems())
        .containsExactly(
            "spec.kafka.authentication.passwordSecret: refers to Secret 'dns' (key"
                + " 'password'), which does not exist in namespace 'security'; create it or correct"
                + " the name; the operator detects the change automatically");
  }

  @Test
  void forbiddenSecretNamesTheMissingPermission() {
    contents.put(Source.secret("dns"), SecretContent.forbidden("secrets \"dns\" is forbidden"));

    assertThat(check(SCRAM).problems())
        .containsExactly(
            "spec.kafka.authentication.passwordSecret: refers to Secret 'dns', which the operator"
                + " is not allowed to read (secrets \"dns\" is forbidden); add it to the chart's"
                + " rbac.secrets: helm upgrade <release> <chart> --namespace <its namespace>"
                + " --reset-then-reuse-values --set 'rbac.secrets.security={<present names>,dns}'");
  }

  @ParameterizedTest
  @CsvSource({
    "RSA PRIVATE KEY, a key in a format that Java cannot read",
    "EC PRIVATE KEY, a key in a format that Java cannot read",
    "ENCRYPTED PRIVATE KEY, an encrypted key",
    "CERTIFICATE, no PEM key"
  })
  void unsupportedKeyFormatIsReportedBeforeAWorkerFails(String form, String fault) {
    userWithCertificate();
    secret("dns", "user.crt", CERTIFICATE, "user.key", KEY.replace("PRIVATE KEY", form));

    assertThat(check(MUTUAL).problems())
        .singleElement()
        .satisfies(problem -> assertThat(problem).contains(fault).doesNotContain("MIGH"));
  }

  @Test
  void onlyAReferencedKeyChangesWhatPodsSee() {
    var hash = pipeline(SCRAM).stages().get(0).secretsHash();

    secret("dns", "password", "s3cret", "unrelated", "new");
    assertThat(pipeline(SCRAM).stages().get(0).secretsHash()).isEqualTo(hash);

    secret("dns", "password", "other");
    assertThat(pipeline(SCRAM).stages().get(0).secretsHash())
        .isNotEqualTo(hash)
        .matches("[0-9a-f]{16}");
  }

  @Test
  void secretInAVariableRestartsOnlyItsStage() {
    secret("token", "token", "one", "other", "two");
    contents.put(Source.secret("absent"), SecretContent.ABSENT);
    var variable =
        "[{name: TOKEN, valueFrom: {secretKeyRef: {name: token, key: token}}},"
            + " {name: MAYBE, valueFrom: {secretKeyRef: {name: absent, key: a, optional: true}}}]";
    var before =
        SecretResolver.resolve(TestSpecs.with("/stages/4/template/env", variable), contents);
    secret("token", "token", "new", "other", "two");
    var after =
        SecretResolver.resolve(TestSpecs.with("/stages/4/template/env", variable), contents);

    for (int i = 0; i < 6; i++) {
      var isTheStage = i == 4;
      assertThat(hash(before, i).equals(hash(after, i))).isEqualTo(!isTheStage);
      assertThat(hash(before, i).isEmpty()).isEqualTo(!isTheStage);
    }
  }

  private static String hash(SpecResolution specResolution, int stage) {
    return specResolution.pipeline().orElseThrow().stages().get(stage).secretsHash();
  }

  /** The kubelet reads this Secret, and the operator does not need it. */
  @Test
  void unreadableSecretOfAContainerIsAWarning() {
    contents.put(Source.secret("token"), SecretContent.forbidden("forbidden"));
    var specResolution =
        SecretResolver.resolve(
            TestSpecs.with("/stages/4/template/envFrom", "[{secretRef: {name: token}}]"), contents);

    assertThat(specResolution.pipeline()).isPresent();
    assertThat(specResolution.warnings())
        .containsExactly(
            "stage detect, environment: refers to Secret 'token', which the operator is not allowed"
                + " to read, so the workers are not restarted when it changes; to change that,"
                + " add it to the chart's rbac.secrets: helm upgrade <release> <chart> --namespace <its"
                + " namespace> --reset-then-reuse-values --set"
                + " 'rbac.secrets.security={<present names>,token}'");
  }

  @Test
  void noSecretIsPrinted() {
    var pipeline = pipeline(SCRAM);

    assertThat(pipeline.toString() + contents)
        .contains("(hidden)")
        .doesNotContain("s3cret", "jaas");
  }

  @Test
  void twoNamespacesWithTheSamePasswordHaveDifferentHashes() {
    var first = pipeline(SCRAM).stages().get(0).secretsHash();
    var content = contents.get(Source.secret("dns"));
    assertThat(content.hashOf("password", "any"))
        .as("computed only once")
        .isSameAs(content.hashOf("password", "any"));

    secret("my-cluster-cluster-ca-cert", "ca.crt", CERTIFICATE);
    secret("dns", "password", "s3cret");
    assertThat(pipeline(SCRAM).stages().get(0).secretsHash()).isEqualTo(first);

    secret("my-cluster-cluster-ca-cert", "ca.crt", CERTIFICATE);
    secret("dns", "password", "s3cret");
    var spec = TestSpecs.tree(TestSpecs.GOOD);
    ((ObjectNode) spec).set("kafka", TestSpecs.tree(SCRAM));
    var elsewhere = new PipelineIdentity("other", "dns", "uid");
    var second = SecretResolver.resolve(SpecResolver.resolve(spec, elsewhere), contents);
    assertThat(hash(second, 0)).isNotEqualTo(first);
  }
}
