package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipelineCrd;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A deprecated field gives the same pipeline as its successor. */
class DeprecatedSpecFieldsTest {

  static Stream<Arguments> spellings() {
    var password = "{type: scram-sha-512, username: u, passwordSecret: %s}";
    var certificate =
        "{bootstrapServers: 'k:1', tls: {}, admin: {authentication: {type: tls, %s}}}";
    return Stream.of(
        Arguments.of(
            "/kafka/authentication",
            password.formatted("{secretName: s, password: p}"),
            password.formatted("{name: s, key: p}")),
        Arguments.of(
            "/kafka/tls/trustedCertificates",
            "[{name: a, key: b}, {secretName: s, certificate: c}]",
            "[{name: a, key: b}, {name: s, key: c}]"),
        Arguments.of(
            "/kafka",
            certificate.formatted("certificateAndKey: {secretName: s, certificate: c, key: k}"),
            certificate.formatted(
                "certificateSecret: {name: s, key: c}, keySecret: {name: s, key: k}")),
        Arguments.of(
            "/monitoring/clickhouse",
            "{url: 'http://c', credentialsSecret: s}",
            "{url: 'http://c', usernameSecret: {name: s, key: username},"
                + " passwordSecret: {name: s, key: password}}"));
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void referencesToSecretsAreTranslated(String pointer, String deprecated, String current) {
    var translated = TestSpecs.with(pointer, deprecated);

    assertThat(translated.pipeline())
        .isPresent()
        .isEqualTo(TestSpecs.with(pointer, current).pipeline());
    assertThat(translated.warnings()).isNotEmpty().allMatch(text -> text.contains("is deprecated"));
  }

  @Test
  void guardWinsOverTheDefaultsThatTheServerAdded() {
    var stored =
        HamstringPipelineCrd.addDefaults(
            TestSpecs.tree(
                TestSpecs.GOOD
                    + "guard: {enabled: false, unresponsiveAfter: 1m, lostNodes: true}"));

    assertThat(SpecResolver.resolve(stored, TestSpecs.IDENTITY).pipeline().orElseThrow().fencing())
        .isEqualTo(new Pipeline.FencingSettings(false, Duration.ofMinutes(1), true, Set.of()));
  }

  @Test
  void guardWinsOverTheDefaultsThatAnEarlierCrdStored() {
    var resolution =
        TestSpecs.resolve(
            TestSpecs.GOOD
                + "guard: {unresponsiveAfter: 1m, lostNodes: true}\n"
                + "fencing: {unresponsiveAfter: 10s, lostNodes: false}");

    assertThat(resolution.pipeline().orElseThrow().fencing())
        .isEqualTo(new Pipeline.FencingSettings(true, Duration.ofMinutes(1), true, Set.of()));
  }

  @Test
  void changedSuccessorWinsOverTheDefaultsThatTheFirstCrdStored() {
    var resolution =
        TestSpecs.resolve(TestSpecs.GOOD + "guard: {enabled: true}\nfencing: {enabled: false}");

    assertThat(resolution.pipeline().orElseThrow().fencing().enabled()).isFalse();
    assertThat(resolution.message()).contains("spec.fencing.enabled: overrides the deprecated");
  }

  @Test
  void deprecatedFieldsHaveNoDefaults() {
    assertThat(SchemaField.all(HamstringPipelineCrd.specSchema()))
        .filteredOn(SchemaField::isDeprecated)
        .isNotEmpty()
        .noneMatch(field -> field.schema().has("default"));
  }

  @Test
  void settingsOfAStageAreNotTranslated() {
    var pipeline = TestSpecs.with("/stages/0/config", "{secretName: s, password: p}").pipeline();

    assertThat(pipeline.orElseThrow().stages().get(0).settings().stage().config())
        .containsOnlyKeys("secretName", "password");
  }
}
