package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectCompactorTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private static final String SPEC =
      """
      {containers: [{name: worker,
                     env: [{name: MODE, value: fast}, {name: STAGE, value: %s}],
                     resources: {limits: {memory: %s}}}],
       volumes: [{name: state, emptyDir: {}}]}""";

  private final KubernetesClient client =
      new KubernetesClientBuilder().withConfig(Config.empty()).build();
  private final ItemStore<HasMetadata> store = OwnedResourceCache.itemStore(Set.of("dns"), client);

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void podsShareTheirEqualParts() {
    assertShared(cached(pod("a", "384Mi")).getSpec(), cached(pod("b", "384Mi")).getSpec());
  }

  @Test
  void deploymentsShareTheirEqualParts() {
    assertShared(
        cached(deployment("a")).getSpec().getTemplate().getSpec(),
        cached(deployment("b")).getSpec().getTemplate().getSpec());
  }

  @Test
  void managedFieldsAreRemoved() {
    var pod = YAML.unmarshal("metadata: {name: a, managedFields: [{manager: kubelet}]}", Pod.class);
    assertThat(pod.getMetadata().getManagedFields()).hasSize(1);

    assertThat(cached(pod).getMetadata().getManagedFields()).isEmpty();
  }

  private static void assertShared(PodSpec first, PodSpec second) {
    assertThat(first.getVolumes().get(0)).isSameAs(second.getVolumes().get(0));
    var container = first.getContainers().get(0);
    var other = second.getContainers().get(0);
    assertThat(container.getResources()).isSameAs(other.getResources());
    assertThat(container.getEnv().get(0)).isSameAs(other.getEnv().get(0));
  }

  @Test
  void eachObjectKeepsItsContent() {
    cached(pod("a", "1Gi"));

    assertThat(YAML.asJson(cached(pod("b", "1024Mi")))).isEqualTo(YAML.asJson(pod("b", "1024Mi")));
    assertThat(YAML.asJson(cached(deployment("c")))).isEqualTo(YAML.asJson(deployment("c")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "apiVersion: v1\nkind: Pod",
        "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: a, env: null}], initContainers: null}",
        "apiVersion: v1\nkind: Pod\nspec: {volumes: [{name: a, emptyDir: {sizeLimit: lots}}]}",
        "apiVersion: apps/v1\nkind: Deployment",
        "apiVersion: apps/v1\nkind: Deployment\nspec: {}",
        "apiVersion: apps/v1\nkind: Deployment\nspec: {template: {}}"
      })
  void anIncompleteOrInvalidObjectIsKept(String start) {
    var text = start + "\nmetadata: {name: a, labels: null}";

    var kept = cached(YAML.<HasMetadata>unmarshal(text));

    assertThat(YAML.asJson(kept)).isEqualTo(YAML.asJson(YAML.<HasMetadata>unmarshal(text)));
  }

  private <R extends HasMetadata> R cached(R object) {
    store.put(store.getKey(object), object);
    assertThat(store.get(store.getKey(object))).isSameAs(object);
    return object;
  }

  private static Pod pod(String stage, String memory) {
    return YAML.unmarshal(
        "metadata: {name: %s}\nspec: %s".formatted(stage, SPEC.formatted(stage, memory)),
        Pod.class);
  }

  private static Deployment deployment(String stage) {
    return YAML.unmarshal(
        "metadata: {name: %s}\nspec: {template: {spec: %s}}"
            .formatted(stage, SPEC.formatted(stage, "384Mi")),
        Deployment.class);
  }
}
