package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status still has the fields of the first CRD. */
@SuppressWarnings("deprecation")
class DeprecatedStatusFieldsTest {

  @Test
  void ratiosAndSymptomsHaveTheirFormerFormat() {
    var status =
        read(
            """
            summary: {}
            stages:
              - {name: a, replicas: 2, readyReplicas: 2}
              - {name: b, replicas: 3, readyReplicas: 3, standbyReplicas: 1, readyStandbyReplicas: 0}
            """);

    DeprecatedStatusFields.addTo(
        status, List.of("PoisonRecord", "InputWithoutOutput", "PoisonRecord"));

    assertThat(status.stages).extracting(stage -> stage.workers).containsExactly("2/2", "3/3");
    assertThat(status.stages).extracting(stage -> stage.standby).containsExactly(null, "0/1");
    assertThat(status.summary.stages).isEqualTo("1/2");
    assertThat(status.summary.symptoms).isEqualTo("InputWithoutOutput,PoisonRecord");
  }

  @Test
  void statusOfTheFirstCrdIsReadAndKeepsItsFigures() {
    var status = read("summary: {}\nmemory: {stages: [1]}\nstages: [{name: a, workers: 1/2}]");

    DeprecatedStatusFields.addTo(status, List.of());

    assertThat(status.memory).isNull();
    assertThat(status.stages.get(0).workers).isEqualTo("1/2");
  }

  private static HamstringPipelineStatus read(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml, HamstringPipelineStatus.class);
  }
}
