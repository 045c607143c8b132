package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.telemetry.PipelineKey;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class OwnedResourceCacheTest {

  private static final String NAMESPACE = "shop";

  KubernetesClient client;

  private final OwnedResourceCache cache = new OwnedResourceCache();
  private Operator operator;

  private record Idle(OwnedResourceCache cache) implements Reconciler<HamstringPipeline> {
    @Override
    public List<EventSource<?, HamstringPipeline>> prepareEventSources(
        EventSourceContext<HamstringPipeline> context) {
      return cache.eventSources(context);
    }

    @Override
    public UpdateControl<HamstringPipeline> reconcile(
        HamstringPipeline resource, Context<HamstringPipeline> context) {
      return UpdateControl.noUpdate();
    }
  }

  @BeforeEach
  void start() {
    operator = new Operator(config -> config.withKubernetesClient(client));
    operator.register(new Idle(cache));
    operator.start();
  }

  @AfterEach
  void stop() {
    operator.stop();
  }

  /** Otherwise, the cost of a poll would grow with the square of the number of pipelines. */
  @Test
  void writeIsReadByItsPipelineAtOnceAndNeverByAnother() {
    var reads = new AtomicInteger();
    var written =
        new ConfigMap() {
          @Override
          public ObjectMeta getMetadata() {
            reads.incrementAndGet();
            return metadataOf("orders");
          }
        };
    var request = new ConfigMap();
    request.setMetadata(metadataOf("orders"));
    cache.write(request, _ -> written);

    reads.set(0);
    assertThat(cache.objectsOf(new PipelineKey(NAMESPACE, "other"), "uid-other")).isEmpty();
    assertThat(reads).hasValue(0);
    assertThat(cache.objectsOf(new PipelineKey(NAMESPACE, "orders"), "uid-orders"))
        .singleElement()
        .isSameAs(written);
  }

  @Test
  void failedCreationIsForgotten() {
    var refusal = new KubernetesClientException("refused");
    assertThatThrownBy(
            () ->
                cache.write(
                    sharedOf("orders"),
                    _ -> {
                      throw refusal;
                    }))
        .isSameAs(refusal);

    client.resource(sharedOf("other")).create();

    awaitThatOnlyTheOtherPipelineHasIt();
  }

  @Test
  void creationIsForgottenWhenItsEventHasArrived() {
    var written = cache.write(sharedOf("orders"), object -> client.resource(object).create());

    var adopted = sharedOf("other");
    adopted.getMetadata().setResourceVersion(written.getMetadata().getResourceVersion());
    client.resource(adopted).update();

    awaitThatOnlyTheOtherPipelineHasIt();
  }

  /** A remembered name would keep the object among those of its first pipeline. */
  private void awaitThatOnlyTheOtherPipelineHasIt() {
    await()
        .untilAsserted(
            () -> {
              assertThat(cache.objectsOf(new PipelineKey(NAMESPACE, "other"), "uid-other"))
                  .hasSize(1);
              assertThat(cache.objectsOf(new PipelineKey(NAMESPACE, "orders"), "uid-orders"))
                  .isEmpty();
            });
  }

  /** An object that has the same name for each pipeline. */
  private static ConfigMap sharedOf(String pipeline) {
    return new ConfigMapBuilder()
        .withNewMetadataLike(metadataOf(pipeline))
        .withName("shared")
        .withResourceVersion(null)
        .addToLabels(ReservedPodNames.MANAGED_BY, ReservedPodNames.OPERATOR)
        .endMetadata()
        .build();
  }

  private static ObjectMeta metadataOf(String pipeline) {
    return new ObjectMetaBuilder()
        .withNamespace(NAMESPACE)
        .withName(pipeline + "-config")
        .withResourceVersion("1000")
        .addToLabels(ReservedPodNames.INSTANCE, pipeline)
        .addNewOwnerReference()
        .withApiVersion(new HamstringPipeline().getApiVersion())
        .withKind(new HamstringPipeline().getKind())
        .withName(pipeline)
        .withUid("uid-" + pipeline)
        .endOwnerReference()
        .build();
  }
}
