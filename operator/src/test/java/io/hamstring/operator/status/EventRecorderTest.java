package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.operator.spec.TestSpecs;
import java.net.InetAddress;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All changes of the condition Progressing happen within one second. */
class EventRecorderTest {

  private final KubernetesMockServer server =
      new KubernetesMockServer(
          new Context(),
          new MockWebServer(),
          new HashMap<>(),
          new KubernetesCrudDispatcher(),
          false);
  private final HamstringPipeline pipeline = TestSpecs.sample("dns-pipeline");
  private KubernetesClient client;
  private HamstringPipelineStatus stored = progressing("True", "RolloutInProgress");

  @BeforeEach
  void start() {
    server.init(InetAddress.getLoopbackAddress(), 0);
    client = server.createClient();
    pipeline.getMetadata().setNamespace("security");
  }

  @AfterEach
  void stop() {
    client.close();
    server.destroy();
  }

  @Test
  void failureRightAfterAnEarlierRolloutHasItsEvent() {
    change("False", "Settled");
    change("True", "RolloutInProgress");
    change("False", "RolloutFailed");

    assertThat(reasons())
        .containsExactlyInAnyOrder("Settled", "RolloutInProgress", "RolloutFailed");
  }

  @Test
  void failureAfterAQuietRolloutHasOneEvent() {
    change("False", "Settled");
    change("False", "RolloutFailed");
    change("False", "RolloutFailed");

    assertThat(reasons()).containsExactlyInAnyOrder("Settled", "RolloutFailed");
  }

  private void change(String status, String reason) {
    var fresh = progressing(status, reason);
    new EventRecorder(client, Clock.systemUTC()).conditionsChanged(pipeline, stored, fresh);
    stored = fresh;
  }

  private List<String> reasons() {
    return client.v1().events().inNamespace("security").list().getItems().stream()
        .map(Event::getReason)
        .toList();
  }

  private static HamstringPipelineStatus progressing(String status, String reason) {
    var condition = new PipelineCondition();
    condition.type = "Progressing";
    condition.status = status;
    condition.reason = reason;
    condition.lastTransitionTime = "2026-01-01T00:00:00Z";
    var result = new HamstringPipelineStatus();
    result.conditions = List.of(condition);
    return result;
  }
}
