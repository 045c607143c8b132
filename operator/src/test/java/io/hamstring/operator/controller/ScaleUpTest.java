package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.webhook.WebhookSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scales a Deployment as a HorizontalPodAutoscaler does. A missing worker counts after a second.
 */
@Tag("slow")
class ScaleUpTest {

  private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofSeconds(30));

  private static final String SPEC =
      """
      kafka: {bootstrapServers: '127.0.0.1:1', tls: {}, consumerConfig: {ssl.protocol: none}}
      stages: [{name: a, type: alerter, inputs: {topics: [in]}}]
      """;
  private static final String UNSCHEDULED =
      "conditions: [{type: PodScheduled, status: 'False', message: untolerated taint}]";
  private static final String WITHOUT_IMAGE =
      "containerStatuses: [{name: worker, state: {waiting: {reason: ErrImagePull}}}]";

  private final MockApiServer api = new MockApiServer();
  private final HamstringOperator operator =
      HamstringOperator.start(
          api.client,
          new OperatorSettings(
              Set.of(MockApiServer.NAMESPACE),
              WorkerImage.of("hamstring-worker:test"),
              Duration.ofMillis(200),
              new TimeScale(50),
              new InetSocketAddress("127.0.0.1", 0),
              "",
              WebhookSettings.OFF,
              "default",
              OptionalInt.of(0),
              PipelinePolicy.NONE,
              /* disruptionBudgets= */ true));

  @AfterEach
  void stop() {
    operator.close();
    api.close();
  }

  @Test
  void onlyAnAddedPodWithoutAnErrorMayWaitForItsNode() {
    for (var name : List.of("grown", "lost")) {
      api.apply(name, SPEC);
      EVENTUALLY.untilAsserted(() -> assertThat(api.deployment(name + "-a")).isNotNull());
      api.rollOut(name + "-a", 1);
      awaitCondition(name, "False AllWorkersReady");
      api.pod(name + "-a", name, 1);
      setPodStatus(name, UNSCHEDULED);
    }

    api.unlockedDeployment("grown-a").accept(deployment -> deployment.getSpec().setReplicas(2));
    awaitCondition("grown", "False WorkersStarting");
    api.rollOut("lost-a", 0);

    awaitCondition("lost", "True PodsNotReady");
    assertThat(api.condition("grown", "WorkersNotReady")).isEqualTo("False WorkersStarting");

    setPodStatus("grown", WITHOUT_IMAGE);
    awaitCondition("grown", "True PodsNotReady");
  }

  private void setPodStatus(String name, String yaml) {
    var status = Serialization.unmarshal(yaml, PodStatus.class);
    var pod = api.client.pods().inNamespace(MockApiServer.NAMESPACE).withName(name).get();
    api.client.resource(pod.edit().withStatus(status).build()).updateStatus();
  }

  private void awaitCondition(String name, String expected) {
    EVENTUALLY.untilAsserted(
        () -> assertThat(api.condition(name, "WorkersNotReady")).isEqualTo(expected));
  }
}
