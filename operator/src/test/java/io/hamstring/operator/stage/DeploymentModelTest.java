package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

/** Checks the model with the cases that the cluster test runs against Kubernetes. */
class DeploymentModelTest {

  /**
   * A pod that has only a version. It is not a record, because two pods of one version are not
   * equal.
   */
  private static final class PlainPod implements DeploymentModel.Pod {

    private final String version;

    PlainPod(String version) {
      this.version = version;
    }

    @Override
    public String version() {
      return version;
    }

    @Override
    public boolean isAvailable() {
      return !version.startsWith("bad");
    }
  }

  @Test
  void modelEndsWithTheSamePodsAsKubernetes() throws IOException {
    var deployments = new HashMap<String, DeploymentModel<PlainPod>>();
    try (var cases = getClass().getResourceAsStream("controller-cases.txt")) {
      var text = new String(cases.readAllBytes(), StandardCharsets.UTF_8);
      for (var line : text.lines().filter(one -> !one.startsWith("#")).toList()) {
        var fields = line.split(" +");
        var model =
            deployments.computeIfAbsent(
                fields[0], name -> new DeploymentModel<>(PlainPod::new, () -> true));
        int replicas = Integer.parseInt(fields[2]);
        int unavailable = fields[4].equals("100%") ? replicas : Integer.parseInt(fields[4]);
        model.update(fields[1], Integer.parseInt(fields[3]), unavailable);
        model.scale(replicas);
        for (int pass = 0; pass < 20; pass++) {
          model.reconcile();
        }

        assertThat(model.describePods()).as(line).isEqualTo(fields[5]);
      }
    }
    assertThat(deployments).isNotEmpty();
  }
}
