package io.hamstring.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.SecretContent;
import io.hamstring.operator.spec.SecretKeyReference.Kind;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import io.hamstring.operator.spec.SecretResolver;
import io.hamstring.operator.spec.TestSpecs;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecretFileMountsTest {

  private static final String PEM =
      "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";

  private static final String KAFKA =
      """
      bootstrapServers: 'kafka:9093'
      tls:
        trustedCertificates:
          - {name: cluster-ca, key: ca.crt}
          - {kind: ConfigMap, name: old-ca, key: ca.crt}
      rack: {topologyKey: topology.kubernetes.io/zone}
      authentication:
        type: scram-sha-512
        username: dns
        passwordSecret: {name: dns, key: password}
      """;

  private static final Map<Source, SecretContent> CONTENTS =
      Map.of(
          Source.secret("cluster-ca"),
          content("ca.crt", PEM),
          new Source(Kind.CONFIG_MAP, "old-ca"),
          content("ca.crt", PEM),
          Source.secret("dns"),
          content("password", "s3cret"));

  private static List<HasMetadata> objects() {
    Pipeline pipeline =
        SecretResolver.resolve(TestSpecs.with("/kafka", KAFKA), CONTENTS).pipeline().orElseThrow();
    return DesiredResources.of(pipeline, WorkerImage.of("hamstring-worker:test"), Optional.empty());
  }

  private static SecretContent content(String key, String value) {
    return SecretContent.of(Map.of(key, value.getBytes(StandardCharsets.UTF_8)));
  }

  private static Deployment deployment() {
    return objects().stream()
        .filter(Deployment.class::isInstance)
        .map(Deployment.class::cast)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void hashOfTheValuesCanBeComputedAgainFromThePodAlone() {
    var template = deployment().getSpec().getTemplate();
    var namespace = deployment().getMetadata().getNamespace();
    var noted = template.getMetadata().getAnnotations().get(ReservedPodNames.SECRETS_HASH);
    var contents = new HashMap<>(CONTENTS);
    assertThat(SecretResolver.sourcesOf(template.getSpec())).isEqualTo(contents.keySet());
    assertThat(SecretResolver.hashOf(namespace, template.getSpec(), contents)).hasValue(noted);

    contents.put(Source.secret("dns"), content("password", "other"));
    assertThat(SecretResolver.hashOf(namespace, template.getSpec(), contents))
        .get()
        .isNotEqualTo(noted);

    contents.put(Source.secret("dns"), SecretContent.ABSENT);
    assertThat(SecretResolver.hashOf(namespace, template.getSpec(), contents)).isEmpty();
  }

  @Test
  void podMountsOnlyReferencedKeysAndReadOnly() {
    var pod = deployment().getSpec().getTemplate().getSpec();
    var volume =
        pod.getVolumes().stream()
            .filter(v -> v.getName().equals("kafka-secrets"))
            .findFirst()
            .orElseThrow()
            .getProjected();

    assertThat(volume.getDefaultMode()).isEqualTo(0440);
    assertThat(volume.getSources())
        .extracting(
            source ->
                source.getSecret() == null
                    ? "ConfigMap " + source.getConfigMap().getName()
                    : source.getSecret().getName())
        .containsExactly("ConfigMap old-ca", "cluster-ca", "dns");
    assertThat(volume.getSources())
        .flatExtracting(
            source ->
                source.getSecret() == null
                    ? source.getConfigMap().getItems()
                    : source.getSecret().getItems())
        .extracting(KeyToPath::getKey, KeyToPath::getPath)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("ca.crt", "trusted-1.crt"),
            org.assertj.core.groups.Tuple.tuple("ca.crt", "trusted-0.crt"),
            org.assertj.core.groups.Tuple.tuple("password", "password"));
    assertThat(pod.getContainers().get(0).getVolumeMounts())
        .filteredOn(mount -> mount.getName().equals("kafka-secrets"))
        .singleElement()
        .matches(mount -> mount.getReadOnly() && mount.getMountPath().startsWith("/etc/"));
  }

  @Test
  void rackComesFromAPodLabel() {
    assertThat(deployment().getSpec().getTemplate().getSpec().getContainers().get(0).getEnv())
        .filteredOn(variable -> variable.getName().equals("HAMSTRING_CLIENT_RACK"))
        .singleElement()
        .extracting(variable -> variable.getValueFrom().getFieldRef().getFieldPath())
        .isEqualTo("metadata.labels['topology.kubernetes.io/zone']");
  }

  @Test
  void noResourceContainsASecretValue() {
    var serialization = new KubernetesSerialization();

    assertThat(objects())
        .extracting(serialization::asYaml)
        .allSatisfy(yaml -> assertThat(yaml).doesNotContain("s3cret", "MIIB", "jaas"));
  }

  @Test
  void configurationContainsFileNamesInsteadOfSecrets() {
    var config =
        objects().stream()
            .filter(ConfigMap.class::isInstance)
            .map(object -> ((ConfigMap) object).getData().get("config.yaml"))
            .findFirst()
            .orElseThrow();

    assertThat(config)
        .contains(
            """
              kafka_security:
                tls: true
                trusted_certificate_files:
                - "trusted-0.crt"
                - "trusted-1.crt"
                mechanism: "scram-sha-512"
                username: "dns"
                password_file: "password"
            """
                .indent(2)
                .replaceAll("(?m)^  ", ""));
  }
}
