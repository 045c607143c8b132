package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.within;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventList;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.api.v1alpha1.ReplayStatus;
import io.hamstring.api.v1alpha1.StageStatus;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * A pipeline on the cluster. Each method reads it again, and fails an assertion if what it asks for
 * does not exist yet.
 *
 * @param first the manifest with which it was created
 */
record TestPipeline(Kubernetes kubernetes, Manifest first, Traffic traffic) {

  String name() {
    return first.name();
  }

  void apply(Manifest manifest) {
    kubernetes.apply(manifest.resource().toString());
  }

  /** Sets fields of the spec, as {@code kubectl patch} does. */
  void edit(String fields) {
    kubectl(
        "patch", "--type=merge", "--patch", Manifest.parse("spec: {" + fields + "}").toString());
  }

  /** Replaces one field below the spec, such as {@code stages/0/replicas}. */
  void replace(String path, String yaml) {
    var patch = Manifest.parse("op: replace, path: /spec/" + path + ", value: " + yaml);
    kubectl("patch", "--type=json", "--patch", "[" + patch + "]");
  }

  /** Runs a command of kubectl on the resource. */
  String kubectl(String verb, String... options) {
    var start = Stream.of("kubectl", "-n", first.namespace(), verb, "hpl/" + name());
    return kubernetes.run(Stream.concat(start, Stream.of(options)).toArray(String[]::new));
  }

  void delete() {
    traffic.stop();
    kubectl("delete", "--ignore-not-found", "--wait=false");
  }

  HamstringPipeline resource() {
    var path = pathOf("apis/hamstring.io/v1alpha1", "hamstringpipelines/" + name());
    return kubernetes.get(path, HamstringPipeline.class);
  }

  private String pathOf(String api, String object) {
    return "/" + api + "/namespaces/" + first.namespace() + "/" + object;
  }

  private HamstringPipelineStatus status() {
    return requireNonNullElse(resource().getStatus(), new HamstringPipelineStatus());
  }

  List<StageStatus> stages() {
    var stages = status().stages;
    assertThat(stages).as("the stages of " + name()).isNotEmpty();
    return stages;
  }

  StageStatus stage() {
    return stages().get(0);
  }

  StageStatus.ScalingStatus scaling() {
    return requireNonNullElse(stage().scaling, new StageStatus.ScalingStatus());
  }

  ReplayStatus replay(int index) {
    var replays = status().replays;
    assertThat(replays).as("the requests of " + name()).hasSizeGreaterThan(index);
    return replays.get(index);
  }

  PipelineCondition condition(String type) {
    return conditionOf(status(), type);
  }

  private PipelineCondition conditionOf(HamstringPipelineStatus status, String type) {
    return Stream.ofNullable(status.conditions)
        .flatMap(List::stream)
        .filter(condition -> condition.type.equals(type))
        .findAny()
        .orElseThrow(() -> new AssertionError(name() + " has no condition " + type));
  }

  void assertReason(String type, String reason) {
    var condition = condition(type);
    assertThat(condition.reason).as("%s: %s", type, condition.message).isEqualTo(reason);
  }

  void awaitReason(String type, String reason, int seconds) {
    within(seconds, () -> assertReason(type, reason));
    report(type);
  }

  void awaitMessage(String type, String text, int seconds) {
    within(seconds, () -> assertThat(condition(type).message).as(type).contains(text));
    report(type);
  }

  void report(String type) {
    TestCluster.report(name(), type + ": " + condition(type).message);
  }

  /** Also checks that no condition advises skipping a record, and that the failure comes first. */
  void awaitFailedRollout() {
    var messages = new HashSet<String>();
    within(
        240,
        () -> {
          Stream.ofNullable(status().conditions)
              .flatMap(List::stream)
              .forEach(condition -> messages.add(condition.message));
          assertReason("Stalled", "RolloutFailed");
        });
    report("Stalled");
    assertThat(messages).noneMatch(message -> String.valueOf(message).contains("--action skip"));
    assertThat(condition("Stalled").message)
        .matches("(?s)[a-z]+: (the new worker|container|pod) .*; [^;]+ in the runbook\\)")
        .doesNotContain("workers ready");
  }

  /** Waits until all workers have the latest spec. */
  void awaitSettled(int seconds) {
    within(seconds, this::assertSettled);
  }

  private void assertSettled() {
    var resource = resource();
    var status = requireNonNullElse(resource.getStatus(), new HamstringPipelineStatus());
    var progress = conditionOf(status, "Progressing");
    assertThat(status.observedGeneration).isEqualTo(resource.getMetadata().getGeneration());
    assertThat(progress.reason).as("%s: %s", name(), progress.message).isEqualTo("Settled");
  }

  /** Applies a change, and waits until it has replaced all pods. */
  void rollOut(Manifest manifest) {
    var old = podNames();
    apply(manifest);
    within(
        180,
        () -> {
          assertSettled();
          assertThat(podNames()).doesNotContainAnyElementsOf(old);
        });
  }

  List<TestPod> allPods() {
    return kubernetes.pods(first.namespace(), "app.kubernetes.io/instance=" + name());
  }

  /** The pods that are not terminating, the oldest first. */
  List<TestPod> pods() {
    return allPods().stream()
        .filter(pod -> !pod.isTerminating())
        .sorted(Comparator.comparing(pod -> pod.pod().getMetadata().getCreationTimestamp()))
        .toList();
  }

  /** The pods of a stage, including those that are terminating. */
  List<TestPod> workers(String stage) {
    var prefix = name() + "-" + stage + "-";
    return allPods().stream().filter(pod -> pod.name().startsWith(prefix)).toList();
  }

  /** The only pod of a stage. */
  TestPod worker(String stage) {
    var pods = workers(stage);
    assertThat(pods).as("the workers of " + stage).hasSize(1);
    return pods.getFirst();
  }

  /** Kills the only worker of a stage, and waits until it is ready again. */
  void killWorker(String stage) {
    var killed = worker(stage);
    killed.signal("KILL");
    within(
        120,
        () -> assertThat(worker(stage)).matches(pod -> pod.isBackAfter(killed.restarts() + 1)));
  }

  /** Waits for the results of further records, and checks that each record has one output. */
  void assertContinuesExactly(String occasion) {
    traffic.awaitResultsOfNext(30, 120);
    RecordChecks.assertOneOutputEach(traffic.counts());
    TestCluster.report(name(), "after " + occasion + ": " + traffic.counts());
  }

  List<String> podNames() {
    return pods().stream().map(TestPod::name).toList();
  }

  void assertStillRuns(List<String> pods) {
    assertThat(podNames()).as("the pods of " + name()).containsAll(pods);
  }

  String pathOfDeployment(String stage) {
    return pathOf("apis/apps/v1", "deployments/" + name() + "-" + stage);
  }

  Deployment deployment(String stage) {
    return kubernetes.get(pathOfDeployment(stage), Deployment.class);
  }

  void assertReplicas(int replicas) {
    assertThat(deployment("work").getSpec().getReplicas()).as("replicas").isEqualTo(replicas);
  }

  List<Event> events(String reason) {
    var query = "events?fieldSelector=involvedObject.name=" + name() + ",reason=" + reason;
    return kubernetes.get(pathOf("api/v1", query), EventList.class).getItems();
  }

  /** Checks that the operator knows of one given-up record in so many, or of none for 0. */
  void assertRemembersFailureRate(int recordsPerFailure) {
    var path = pathOf("api/v1", "configmaps/" + name() + "-work.rollout");
    assertThat(kubernetes.get(path, ConfigMap.class).getData().get("memory"))
        .containsPattern("\"recordsPerFailure\":" + recordsPerFailure + "\\b");
  }
}
