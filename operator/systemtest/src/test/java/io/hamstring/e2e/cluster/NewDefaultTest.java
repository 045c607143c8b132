package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/** The CRD gets a default, as in an upgrade. That reaches all pipelines, so this case is alone. */
@Tag("nightly")
@Tag("remedies")
@Execution(CONCURRENT)
class NewDefaultTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  private static final String BATCH_SIZE =
      "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/stages/items/properties/batch/properties/size";

  @Test
  void atMostTwoOfThreeStagesRollOutAtOnce() {
    var kubernetes = CLUSTER.kubernetes();
    var pipelines =
        Stream.of("upgraded-a", "upgraded-b", "upgraded-c")
            .map(name -> Manifest.withLogin(name, 4).withDeadLetters())
            .map(
                manifest ->
                    CLUSTER.start(manifest.withStage("replicas: 1, batch: {timeout: 50ms}")))
            .toList();
    var old = pipelines.stream().flatMap(pipeline -> pipeline.podNames().stream()).toList();

    var patch = Manifest.parse("op: add, value: 33, path: " + BATCH_SIZE + "/default");
    kubernetes.kubectl("patch crd hamstringpipelines.hamstring.io --type=json -p [" + patch + "]");
    // An upgrade reconciles all pipelines, and so does an annotation. Neither is a new generation.
    within(
        70,
        () -> {
          kubernetes.kubectl(
              "annotate hpl --all --overwrite hamstring.io/stop-first=no-stage-"
                  + System.nanoTime());
          assertThat(newPods(old)).isNotEmpty();
        });

    var starting = new ArrayList<Long>();
    within(
        300,
        () -> {
          var pods = newPods(old);
          starting.add(pods.stream().filter(pod -> !pod.isReady()).count());
          assertThat(pods).filteredOn(TestPod::isReady).hasSameSizeAs(pipelines);
        });
    assertThat(starting).anyMatch(stages -> stages >= 1).allMatch(stages -> stages <= 2);
    pipelines.forEach(pipeline -> pipeline.traffic().assertUndisturbed(0, 45));
  }

  private static List<TestPod> newPods(List<String> old) {
    return CLUSTER.kubernetes().pods("default", "app.kubernetes.io/instance").stream()
        .filter(pod -> !old.contains(pod.name()))
        .toList();
  }
}
