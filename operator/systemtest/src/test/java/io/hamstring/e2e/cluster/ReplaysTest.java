package io.hamstring.e2e.cluster;

import static io.hamstring.e2e.cluster.Waits.throughout;
import static io.hamstring.e2e.cluster.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;

/**
 * The manual's requests, and a change of the group, while the operator is killed. Each pipeline has
 * one partition, so the ID of a record is its offset.
 */
@Tag("nightly")
@Tag("replays")
@Execution(CONCURRENT)
class ReplaysTest {

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster();

  /**
   * The commands start slowly. They get their answers together, so that the kill meets them all.
   */
  private static final Meeting REQUESTS = new Meeting();

  private static final Meeting KILL = new Meeting(() -> CLUSTER.operator().kill());

  @AutoClose private final Meeting.Member requests = REQUESTS.join();
  @AutoClose private final Meeting.Member kill = KILL.join();

  @BeforeAll
  static void installCommand() {
    ManualCommand.installPackage(CLUSTER);
  }

  private static TestPipeline start(String name) {
    return CLUSTER.start(Manifest.withLogin(name, 1).withStage("replicas: 1"));
  }

  private static void awaitSomeResults(TestPipeline pipeline) {
    pipeline.traffic().awaitResultsOfNext(150, 90);
    RecordChecks.assertNoneRepeated(pipeline.traffic().counts());
  }

  @Test
  void fromBeginningRepeatsEachRecordOnce() throws IOException {
    var pipeline = start("beginning");
    awaitSomeResults(pipeline);

    agreeTo(ManualCommand.find("dead-letters.md", "--action fromBeginning", pipeline), pipeline);

    assertThat(assertRewound(pipeline)).isZero();
    assertRecreationRepeatsNothing(pipeline, saved(pipeline));
  }

  @Test
  void fromTimeRepeatsTheRecordsSinceThen() throws IOException {
    var pipeline = start("time");
    pipeline.traffic().awaitSent(20, 60);
    var command =
        ManualCommand.find("dead-letters.md", "--action fromTime", pipeline)
            .replace(
                "2026-03-01T00:00:00Z", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    awaitSomeResults(pipeline);
    var declined = ManualCommand.start(CLUSTER, command);
    declined.answer("n");
    assertThat(declined.awaitEnd().strip())
        .contains("would process")
        .endsWith("no request was submitted");
    assertThat(pipeline.resource().getSpec().replays).isNullOrEmpty();

    agreeTo(command, pipeline);

    assertThat(assertRewound(pipeline))
        .isPositive()
        .isLessThan(pipeline.replay(0).partitions.get(0).formerOffset);
  }

  @Test
  void fromOffsetsRepeatsTheRecordsFromThere() throws IOException {
    var pipeline = start("offsets");
    awaitSomeResults(pipeline);

    agreeTo(ManualCommand.find("dead-letters.md", "--action fromOffsets", pipeline), pipeline);

    assertThat(assertRewound(pipeline)).isEqualTo(42);
  }

  @Test
  void skipLeavesOutOnlyTheBlockingRecord() throws IOException {
    var pipeline = CLUSTER.start(Manifest.withLogin("skip", 1).rejecting("\"r42\\."));
    pipeline.awaitReason("PoisonRecords", "PartitionBlocked", 60);

    agreeTo(ManualCommand.find("dead-letters.md", "--action skip", pipeline), pipeline);

    var traffic = pipeline.traffic();
    traffic.await(120, counts -> assertThat(counts.secondWaitSeconds()).isLessThanOrEqualTo(2));
    assertThat(traffic.counts().firstWaiting()).isEqualTo(42);
    RecordChecks.assertOneOutputEach(traffic.counts());
  }

  @Test
  void eachDeadLetterGetsOneOutputFromTheMendedStage() throws IOException {
    var mended = Manifest.withLogin("dead-letters", 1).withDeadLetters();
    var pipeline = CLUSTER.start(mended.rejecting("\"r[0-9]?7\\."));
    awaitSomeResults(pipeline);
    pipeline.traffic().await(60, counts -> assertThat(counts.onlyDead()).isEqualTo(10));
    pipeline.apply(mended);
    pipeline.awaitSettled(120);

    agreeTo(ManualCommand.find("dead-letters.md", "--action deadLetters", pipeline), pipeline);

    pipeline.traffic().awaitResultsOfNext(20, 120);
    pipeline.traffic().awaitNoBacklog(120);
    assertThat(pipeline.traffic().counts().onlyDead()).isZero();
    RecordChecks.assertNoneRepeated(pipeline.traffic().counts());
  }

  @Test
  void aNewGroupReadsTheTopicAgainOnlyWhenConfirmedAndNeverBesideTheOldOne() {
    var pipeline = start("group");
    var traffic = pipeline.traffic();
    awaitSomeResults(pipeline);

    requests.attend();
    pipeline.apply(pipeline.first().withStage("group: another"));
    pipeline.awaitReason("SpecValid", "SpecInvalid", 60);
    kill.attend();
    CLUSTER.operator().awaitBackAfter(1);
    throughout(15, () -> pipeline.assertReason("SpecValid", "SpecInvalid"));
    traffic.awaitNoBacklog(120);
    RecordChecks.assertNoneRepeated(traffic.counts());

    int sent = traffic.sent();
    pipeline.kubectl("annotate", "hamstring.io/new-group=another");
    traffic.await(180, counts -> assertThat(counts.repeated()).isGreaterThanOrEqualTo(sent - 50));
    pipeline.awaitSettled(120);
    traffic.awaitNoBacklog(60);
    assertRepeatsNoMore(traffic, traffic.counts().repeated());
  }

  @Test
  void aRecreatedResourceDoesNotRepeatAnEarlierRequest() throws IOException {
    var pipeline = start("earlier-request");
    awaitSomeResults(pipeline);
    requests.attend();
    killDuring(
        ManualCommand.start(
            CLUSTER, ManualCommand.find("dead-letters.md", "kubectl patch", pipeline)),
        pipeline);
    assertThat(assertRewound(pipeline)).isZero();
    var withFirstRequest = saved(pipeline);

    // Only the records since the first request, so that none gets a third output.
    pipeline.edit(
        """
        replays: [{stage: work, id: by-hand, action: fromOffsets,
          offsets: [{topic: earlier-request-in, partition: 0, offset: %d}]}]
        """
            .formatted(pipeline.replay(0).partitions.get(0).formerOffset));
    within(120, () -> assertThat(pipeline.replay(1).phase).isEqualTo("Completed"));
    long end = pipeline.replay(1).partitions.get(0).formerOffset;
    pipeline.traffic().await(120, counts -> RecordChecks.assertRepeatedOnce(0, end, counts));
    pipeline.traffic().awaitNoBacklog(60);

    assertRecreationRepeatsNothing(pipeline, withFirstRequest);
  }

  private void agreeTo(String commands, TestPipeline pipeline) throws IOException {
    var command = ManualCommand.start(CLUSTER, commands);
    command.awaitQuestion();
    requests.attend();
    command.answer("y");
    killDuring(command, pipeline);
  }

  private void killDuring(ManualCommand command, TestPipeline pipeline) {
    within(
        60,
        () ->
            assertThat(pipeline.replay(0).phase)
                .isIn("Stopping", "Committing", "Running", "Completed"));
    kill.attend();
    TestCluster.report(pipeline.name(), "the operator is killed in " + pipeline.replay(0).phase);
    command.awaitSuccess();
    TestCluster.report(pipeline.name(), pipeline.replay(0).message);
  }

  /** Checks which records have a second output, and returns the offset of the request. */
  private static long assertRewound(TestPipeline pipeline) {
    var traffic = pipeline.traffic();
    traffic.awaitResultsOfNext(20, 120);
    traffic.awaitNoBacklog(120);
    var partition = pipeline.replay(0).partitions.get(0);
    RecordChecks.assertRepeatedOnce(partition.offset, partition.formerOffset, traffic.counts());
    assertThat(traffic.counts().dead()).isZero();
    return partition.offset;
  }

  /** The spec as Git has it, without a status. */
  private static Manifest saved(TestPipeline pipeline) {
    return pipeline
        .first()
        .with("replays: " + pipeline.kubectl("get", "-o", "jsonpath={.spec.replays}"));
  }

  private static void assertRecreationRepeatsNothing(TestPipeline pipeline, Manifest saved) {
    int repeated = pipeline.traffic().counts().repeated();

    pipeline.kubectl("delete", "--cascade=foreground");
    pipeline.apply(saved);

    within(60, () -> assertThat(pipeline.replay(0).message).contains("has run before"));
    pipeline.awaitSettled(120);
    pipeline.traffic().awaitNoBacklog(60);
    assertRepeatsNoMore(pipeline.traffic(), repeated);
  }

  private static void assertRepeatsNoMore(Traffic traffic, int repeated) {
    traffic.awaitResultsOfNext(50, 60);
    RecordChecks.assertRepeatedOnce(0, repeated, traffic.counts());
    assertThat(traffic.counts().dead()).isZero();
  }
}
