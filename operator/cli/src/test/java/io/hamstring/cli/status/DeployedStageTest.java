package io.hamstring.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.StageStatus;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeployedStageTest {

  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void deploymentWithoutReplicasContradictsOnlyAReadyWorker(int ready, boolean isOutdated) {
    var stage = new StageStatus();
    stage.replicas = 1;
    stage.readyReplicas = ready;

    assertThat(new DeployedStage(0, 0, Optional.empty()).contradicts(stage)).isEqualTo(isOutdated);
  }
}
