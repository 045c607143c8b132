package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.resources.RoleTokenKeyStore;
import io.hamstring.operator.spec.PipelineIdentity;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RoleTokenKeyStoreTest {

  private MockApiServer api;

  @BeforeEach
  void start() {
    api = new MockApiServer();
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private RoleTokenKeyStore keys() {
    return new RoleTokenKeyStore(api.client, MockApiServer.NAMESPACE);
  }

  private SpecResolution resolution(int standby) {
    return SpecResolver.resolve(
        api.client
            .getKubernetesSerialization()
            .unmarshal(
                """
                    apiVersion: hamstring.io/v1alpha1
                    kind: HamstringPipeline
                    metadata: {name: dns, namespace: security, uid: u-1}
                    spec:
                      kafka: {bootstrapServers: '127.0.0.1:1'}
                      stages:
                        - {name: a, type: alerter, inputs: {topics: [in]}, standby: %d}
                    """
                    .formatted(standby),
                HamstringPipeline.class));
  }

  private boolean keepsStandbys(SpecResolution specResolution) {
    return specResolution.pipeline().orElseThrow().stages().stream()
        .anyMatch(PipelineStage::keepsStandbys);
  }

  private byte[] stored() {
    var secret =
        api.client
            .secrets()
            .inNamespace(MockApiServer.NAMESPACE)
            .withName(RoleTokenKeyStore.SECRET)
            .get();
    return secret == null ? null : Base64.getDecoder().decode(secret.getData().get("key"));
  }

  @Test
  void keyIsCreatedOnceAndReadByTheNextOperator() {
    var first = keys();
    first.withoutStandbyIfKeyMissing(resolution(0));
    assertThat(stored()).as("nobody needs it yet").isNull();

    assertThat(keepsStandbys(first.withoutStandbyIfKeyMissing(resolution(1)))).isTrue();
    var made = stored();
    var token = first.tokenOf(resolution(1).pipeline().orElseThrow());
    assertThat(token.orElseThrow()).hasSize(64);

    var successor = keys();
    successor.withoutStandbyIfKeyMissing(resolution(1));
    assertThat(successor.tokenOf(resolution(1).pipeline().orElseThrow())).isEqualTo(token);
    assertThat(stored()).isEqualTo(made);
  }

  @Test
  void pipelineRunsWithoutStandbyWorkersUntilTheKeyIsReadable() {
    var roleTokenKeyStore = keys();
    api.dispatcher.forbid(MockApiServer.NAMESPACE);

    var without = roleTokenKeyStore.withoutStandbyIfKeyMissing(resolution(1));

    assertThat(keepsStandbys(without)).isFalse();
    assertThat(without.warnings().toString())
        .contains("spec.stages[].standby", RoleTokenKeyStore.SECRET, "rbac.standby=true")
        .doesNotContain("Status(", "Failure executing");
    assertThat(roleTokenKeyStore.isKeyMissing(resolution(1))).isTrue();
    assertThat(roleTokenKeyStore.isKeyMissing(resolution(0))).isFalse();

    api.dispatcher.forbid("");

    assertThat(keepsStandbys(roleTokenKeyStore.withoutStandbyIfKeyMissing(resolution(1)))).isTrue();
    assertThat(roleTokenKeyStore.isKeyMissing(resolution(1))).isFalse();
  }

  @Test
  void eachPipelineHasItsOwnToken() {
    var keys = keys();
    keys.withoutStandbyIfKeyMissing(resolution(1));

    var tokens =
        Stream.of("u-1", "u-2")
            .map(uid -> new PipelineIdentity("security", "dns", uid))
            .map(identity -> SpecResolver.resolve(TestSpecs.tree(TestSpecs.GOOD), identity))
            .map(resolution -> keys.tokenOf(resolution.pipeline().orElseThrow()))
            .toList();

    assertThat(tokens).doesNotHaveDuplicates().allSatisfy(token -> assertThat(token).isPresent());
  }
}
