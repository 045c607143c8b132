package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.e2e.drill.TroubledStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The pipeline of an incident, with the steps that several incidents share.
 *
 * @param faults the folder from which its stage reads its faults
 */
record Incident(TestPipeline pipeline, Path faults, AlertHistory alerts) {

  static final String BLOCKED = "HamstringPartitionBlocked";

  private static final Pattern BLOCKING_RECORD =
      Pattern.compile("--topic (\\S+) --partition ([0-9]+) --offset ([0-9]+)");

  /** Starts a fault of {@link TroubledStage}. */
  void cause(String fault) {
    cause(fault, 0);
  }

  void cause(String fault, int millis) {
    try {
      var file = Files.writeString(faults.resolve("new"), Integer.toString(millis));
      Files.move(file, faults.resolve(fault), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void mend(String fault) {
    try {
      Files.delete(faults.resolve(fault));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Traffic traffic() {
    return pipeline.traffic();
  }

  /** The first running pod. */
  TestPod worker() {
    return pipeline.allPods().stream()
        .filter(TestPod::isRunning)
        .findFirst()
        .orElseThrow(() -> new AssertionError(pipeline.name() + " has no running pod"));
  }

  void awaitWorkerBackAfter(int restarts, int seconds) {
    within(
        seconds, () -> assertThat(worker()).matches(pod -> pod.isBackAfter(restarts), "is back"));
  }

  void awaitEndOf(TestPod pod, int seconds) {
    within(
        seconds,
        () -> assertThat(pipeline.allPods()).noneMatch(one -> one.name().equals(pod.name())));
  }

  void deleteWorker() {
    pipeline.kubernetes().kubectl("delete pod " + worker().name());
  }

  /** Waits until no record has waited for ten seconds, and checks that none is repeated. */
  void awaitCaughtUp(int seconds) {
    boolean hasSkipped = pipeline.resource().getSpec().replays != null;
    traffic()
        .await(
            seconds,
            counts -> {
              assertThat(counts.sent()).isGreaterThanOrEqualTo(100);
              assertThat(hasSkipped ? counts.secondWaitSeconds() : counts.waitSeconds())
                  .isLessThan(10);
            });
    RecordChecks.assertNoneRepeated(traffic().counts());
  }

  void blockPartition() {
    cause("reject");
    within(180, () -> assertThat(alerts.present()).contains(BLOCKED));
    alerts.awaitDescription("PartitionBlocked", 20);
  }

  /** A new worker tries the record again. */
  void unblockPartition() {
    mend("reject");
    deleteWorker();
  }

  /** Takes the offset from the status, as a user does. */
  void skipBlockingRecord() {
    var blocked = worker();
    assertThat(alerts.present()).as("the alerts before their remedy").contains(BLOCKED);
    var message =
        pipeline.stage().problems.stream()
            .filter(problem -> problem.reason.equals("PartitionBlocked"))
            .map(problem -> problem.message)
            .collect(Collectors.joining());
    var record = BLOCKING_RECORD.matcher(message);
    assertThat(record.find()).as(message).isTrue();
    pipeline.edit(
        "replays: [{stage: work, id: skip, action: skip, offsets: [{topic: %s, partition: %s, offset: %s}]}]"
            .formatted(record.group(1), record.group(2), record.group(3)));
    // The stage rejects records until the request has stopped its worker.
    awaitEndOf(blocked, 180);
    mend("reject");
    within(180, () -> assertThat(pipeline.replay(0).phase).isEqualTo("Completed"));
  }

  /** Ends the alert of repeated losses, which would otherwise last for twelve minutes. */
  void forgetLosses() {
    pipeline.edit("alerts: {membershipLoss: {window: 10s}}");
  }

  void assertNoAlertFor(int seconds) {
    throughout(seconds, () -> assertThat(alerts.present()).isEmpty());
  }

  /** After the remedy, all alerts end, and each record has one result. */
  void assertEndsWithOnlyItsAlerts() {
    alerts.awaitQuiet(480);
    awaitCaughtUp(90);
    // The history needs a sample after the last end.
    within(10, alerts::assertAsExpected);
  }
}
