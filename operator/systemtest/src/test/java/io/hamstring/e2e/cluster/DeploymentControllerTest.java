package io.hamstring.e2e.cluster;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares Kubernetes with the model of its Deployment controller in the operator's tests. These
 * pods request no CPU, so they would hardly start beside workers.
 */
@Tag("nightly")
@Tag("trials")
@Execution(CONCURRENT)
class DeploymentControllerTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  @ParameterizedTest
  @MethodSource("io.hamstring.e2e.cluster.ControllerCase#readAll")
  void kubernetesDoesWhatTheModelDoes(ControllerCase model) {
    model.assertHoldsOn(CLUSTER.kubernetes());
  }
}
