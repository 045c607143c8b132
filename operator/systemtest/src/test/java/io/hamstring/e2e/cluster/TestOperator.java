package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The operator of the chart, alone in its namespace. */
record TestOperator(Kubernetes kubernetes) {

  static final String CHART = "helm/hamstring-operator";

  /** The chart of the last release. Fails unless its images are built. */
  static String releasedChart() {
    assertThat(Kubernetes.ROOT.resolve("target/released/hamstring-worker-image.tar"))
        .as("the last release; build it with .ci/released --images")
        .exists();
    return "target/released/" + CHART;
  }

  /** Installs or upgrades a release in the namespace of the same name. */
  static void install(Kubernetes kubernetes, String release, String chart, String values) {
    var command =
        "helm upgrade --install %1$s %2$s --namespace %1$s --create-namespace --wait --values - --set image.registry=docker.io/library";
    kubernetes.runWith("{" + values + "}", command.formatted(release, chart).split(" "));
  }

  List<TestPod> pods() {
    return kubernetes.pods("hamstring", "");
  }

  void kill() {
    pods().get(0).signal("KILL");
  }

  void killAndAwaitReturn() {
    int restarts = pods().get(0).restarts() + 1;
    kill();
    awaitBackAfter(restarts);
  }

  void awaitBackAfter(int restarts) {
    Waits.within(190, () -> assertThat(pods()).allMatch(pod -> pod.isBackAfter(restarts)));
  }

  void scale(int replicas) {
    kubernetes.kubectl("-n hamstring scale deployment/hamstring-operator --replicas=" + replicas);
  }
}
