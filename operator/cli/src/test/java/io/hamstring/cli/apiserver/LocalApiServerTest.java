package io.hamstring.cli.apiserver;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the local API server through a client. */
class LocalApiServerTest {

  private static final ResourceDefinitionContext WIDGETS =
      new ResourceDefinitionContext.Builder()
          .withGroup("example.org")
          .withVersion("v1")
          .withKind("Widget")
          .withPlural("widgets")
          .withNamespaced(true)
          .build();

  private static LocalApiServer api;
  private static KubernetesClient client;

  @BeforeAll
  static void start() {
    api = LocalApiServer.start();
    api.createCrd(LocalApiServerTest.class.getResourceAsStream("/widgets-crd.yml"));
    client = api.client();
  }

  @AfterAll
  static void end() {
    client.close();
    api.close();
  }

  @BeforeEach
  void clean() {
    client.configMaps().delete();
    widgets().delete();
  }

  @Test
  void aMutationAppliesToEachWriteOfABuiltInKind() {
    var value = new AtomicReference<>("first");
    api.setMutation((_, object) -> object.withObject("/data").put("added", value.get()));
    try {
      var resource = client.resource(configMap("mutated", Map.of("a", "1")));
      assertThat(resource.serverSideApply().getData()).containsEntry("added", "first");

      value.set("second");
      var patched =
          client
              .configMaps()
              .withName("mutated")
              .patch(PatchContext.of(PatchType.JSON_MERGE), "{}");

      assertThat(patched.getData()).isEqualTo(Map.of("a", "1", "added", "second"));
      assertThat(resource.serverSideApply().getData()).isEqualTo(patched.getData());
    } finally {
      api.setMutation((_, _) -> {});
    }
  }

  @Test
  void updateWithoutChangesKeepsTheResourceVersion() {
    var created = client.resource(configMap("same", Map.of("a", "1"))).create();

    var again = client.resource(created).update();

    assertThat(again.getMetadata().getResourceVersion())
        .isEqualTo(created.getMetadata().getResourceVersion());
  }

  @Test
  void fieldMissingFromTheNextApplyIsRemoved() {
    apply(configMap("dropped", Map.of("a", "1", "b", "2")), "one", false);

    var after = apply(configMap("dropped", Map.of("a", "1")), "one", false);

    assertThat(after.getData()).containsExactly(Map.entry("a", "1"));
  }

  @Test
  void fieldOfTwoManagersIsRemovedWhenBothDropIt() {
    apply(configMap("shared", Map.of("a", "1", "b", "2")), "one", false);
    apply(configMap("shared", Map.of("b", "2")), "two", false);

    var afterOne = apply(configMap("shared", Map.of("a", "1")), "one", false);
    var afterTwo = apply(configMap("shared", Map.of("c", "3")), "two", false);

    assertThat(afterOne.getData()).containsOnlyKeys("a", "b");
    assertThat(afterTwo.getData()).containsOnlyKeys("a", "c");
  }

  @Test
  void applyToAFieldOfAnotherManagerIsAConflictUnlessForced() {
    apply(configMap("disputed", Map.of("a", "1")), "one", false);

    assertThatThrownBy(() -> apply(configMap("disputed", Map.of("a", "2")), "two", false))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("conflict");
    assertThat(apply(configMap("disputed", Map.of("a", "2")), "two", true).getData())
        .containsEntry("a", "2");
    assertThat(managers("disputed")).containsExactly("two");
  }

  @Test
  void dependentsAreDeletedWithTheirOwner() {
    var owner = widgets().resource(widget("owner", 1)).create();
    var child = configMap("child", Map.of());
    child.addOwnerReference(owner);
    client.resource(child).create();

    widgets().resource(owner).delete();

    assertThat(client.configMaps().withName("child").get()).isNull();
  }

  @Test
  void objectWithAFinalizerIsKeptUntilItIsRemoved() {
    var held = widget("held", 1);
    held.addFinalizer("example.org/hold");
    widgets().resource(held).create();
    widgets().resource(held).delete();
    var going = widgets().withName("held").get();

    going.removeFinalizer("example.org/hold");
    widgets().resource(going).update();

    assertThat(going.getMetadata().getDeletionTimestamp()).isNotNull();
    assertThat(widgets().withName("held").get()).isNull();
  }

  @Test
  void fieldsAreKeptIfTheSchemaAllowsUnknownOnes() {
    var crd =
        """
        metadata: {name: notes.example.org}
        spec:
          group: example.org
          scope: Namespaced
          names: {kind: Note, plural: notes, singular: note}
          versions:
            - name: v1
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """;
    api.createCrd(new ByteArrayInputStream(crd.getBytes(StandardCharsets.UTF_8)));
    var note =
        Serialization.unmarshal(
            """
            apiVersion: example.org/v1
            kind: Note
            metadata: {name: open, namespace: default}
            spec: {text: {size: 1}}
            """,
            GenericKubernetesResource.class);

    var created = client.resource(note).create();

    assertThat(created.<Integer>get("spec", "text", "size")).isEqualTo(1);
  }

  @Test
  void watchWithASelectorReportsObjectsThatStartAndStopMatching() {
    var events = new ConcurrentLinkedQueue<String>();
    var watch = client.configMaps().withLabel("watched").watch(recorder(events));
    try (watch) {
      var plain = client.resource(configMap("seen", Map.of())).create();
      var labelled =
          new ConfigMapBuilder(plain)
              .editMetadata()
              .addToLabels("watched", "yes")
              .endMetadata()
              .build();
      var shown = client.resource(labelled).update();
      shown.getMetadata().setLabels(Map.of());
      client.resource(shown).update();

      await().atMost(20, SECONDS).until(() -> events.size() >= 2);
    }
    assertThat(events).containsExactly("ADDED seen", "DELETED seen");
  }

  @Test
  void informerFollowsChanges() {
    try (var informer = client.configMaps().withLabel("kept").inform()) {
      client
          .resource(
              new ConfigMapBuilder(configMap("kept", Map.of()))
                  .editMetadata()
                  .addToLabels("kept", "")
                  .endMetadata()
                  .build())
          .create();

      await().atMost(20, SECONDS).until(() -> informer.getStore().list().size() == 1);
      client.configMaps().withName("kept").delete();
      await().atMost(20, SECONDS).until(() -> informer.getStore().list().isEmpty());
    }
  }

  @Test
  void namespaceMustExist() {
    var configMap =
        new ConfigMapBuilder(configMap("lost", Map.of()))
            .editMetadata()
            .withNamespace("nowhere")
            .endMetadata()
            .build();

    assertThatThrownBy(() -> client.resource(configMap).create())
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("namespaces \"nowhere\" not found");
  }

  @Test
  void deletingANamespaceDeletesItsObjects() {
    api.createNamespace("passing");
    var inIt =
        new ConfigMapBuilder(configMap("in-it", Map.of()))
            .editMetadata()
            .withNamespace("passing")
            .endMetadata()
            .build();
    client.resource(inIt).create();

    client.namespaces().withName("passing").delete();

    assertThat(client.configMaps().inNamespace("passing").list().getItems()).isEmpty();
  }

  @Test
  void dryRunStoresNothing() {
    client.resource(configMap("dry", Map.of())).dryRun().create();

    assertThat(client.configMaps().withName("dry").get()).isNull();
  }

  @Test
  void requestsWithoutTheSecretAreRejected() throws Exception {
    var response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(api.url()).resolve("/api/v1/pods")).build(),
                HttpResponse.BodyHandlers.ofString());

    assertThat(response.statusCode()).isEqualTo(404);
  }

  private static Watcher<ConfigMap> recorder(ConcurrentLinkedQueue<String> events) {
    return new Watcher<>() {
      @Override
      public void eventReceived(Action action, ConfigMap configMap) {
        events.add(action + " " + configMap.getMetadata().getName());
      }

      @Override
      public void onClose(WatcherException cause) {
        events.add("closed by " + cause);
      }
    };
  }

  private static ConfigMap apply(ConfigMap configMap, String manager, boolean force) {
    var resource = client.resource(configMap).fieldManager(manager);
    return force ? resource.forceConflicts().serverSideApply() : resource.serverSideApply();
  }

  private static List<String> managers(String name) {
    return client.configMaps().withName(name).get().getMetadata().getManagedFields().stream()
        .map(ManagedFieldsEntry::getManager)
        .toList();
  }

  private static ConfigMap configMap(String name, Map<String, String> data) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("default")
        .endMetadata()
        .withData(data)
        .build();
  }

  private static NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      widgets() {
    return client.genericKubernetesResources(WIDGETS).inNamespace("default");
  }

  private static GenericKubernetesResource widget(String name, int size) {
    return Serialization.unmarshal(
        """
        apiVersion: example.org/v1
        kind: Widget
        metadata: {name: %s, namespace: default}
        spec: {size: %d}
        """
            .formatted(name, size),
        GenericKubernetesResource.class);
  }
}
