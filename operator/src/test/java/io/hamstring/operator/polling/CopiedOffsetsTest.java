package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.telemetry.KafkaContent;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Event for a stage whose offsets a mirror has copied from the cluster A to B. */
class CopiedOffsetsTest implements PollListener {

  private static final StageKey STAGE = new PipelineKey("security", "dns").stage("count");
  private static final Duration SPAN = Duration.ofMinutes(10);
  private static final List<PipelinePollConfig> PIPELINES =
      List.of(
          new PipelinePollConfig(
              STAGE.pipeline(),
              null,
              GroupProtocol.CLASSIC,
              Duration.ZERO,
              List.of(),
              List.of(
                  new StagePollConfig(
                      STAGE,
                      "g",
                      OffsetReset.EARLIEST,
                      List.of("in"),
                      List.of(),
                      SPAN,
                      false,
                      Set.of())),
              Set.of(),
              SortedTopics.NONE));

  private final TelemetryStore store = new TelemetryStore();
  private final List<String> events = new ArrayList<>();
  private final KafkaContent former = new KafkaContent("A").workerCommits(0, 9).workerCommits(1, 5);
  private TopicChangeNotifier notifier = new TopicChangeNotifier(this, store);
  private long second;

  private void poll(KafkaContent kafka, int times) {
    for (int i = 0; i < times; i++) {
      second += 5;
      store.record(STAGE, SPAN, kafka.polledAt(second).build());
      notifier.warn(
          PIPELINES,
          List.of(),
          new ChangelogProvisioner(PIPELINES, store),
          new RetentionPoller(),
          ClusterPoll.Scope.ALL);
    }
  }

  private void assertOneEvent() {
    assertThat(events)
        .singleElement()
        .asString()
        .startsWith("OffsetsFromAnotherCluster stage count")
        .contains("cluster B come from the cluster A", "unless the copy was complete");
  }

  @ParameterizedTest
  @CsvSource({"kafka, 3", "other, 3", "kafka, 0"})
  void failoverByAnEditOrThroughDnsIsAnnouncedOnce(String address, int earlierPolls) {
    poll(former, earlierPolls);
    var mirror = former.mirroredTo("B").at(address);

    poll(mirror, 3);
    poll(mirror.workerCommits(0, 12), 3);
    poll(mirror.workerCommits(1, 12), 200);
    // New credentials give the pipeline another poller.
    notifier = new TopicChangeNotifier(this, store);
    poll(mirror, 3);

    assertOneEvent();
  }

  @Test
  void failoverIsAnnouncedAlsoIfWorkersCommitBeforeThePoll() {
    poll(former, 1);

    poll(former.mirroredTo("B").workerCommits(0, 12).workerCommits(1, 7), 3);

    assertOneEvent();
  }

  @Test
  void offsetsThatWereSetOrBegunInTheNewClusterAreNoCopy() {
    poll(former, 3);
    var set = former.mirroredTo("B").toolResets(0, 9).toolResets(1, 5);
    poll(set, 3);
    poll(set.workerCommits(0, 12), 3);

    var empty = new KafkaContent("C");
    poll(empty, 1);
    poll(empty.workerCommits(0, 2), 3);

    assertThat(events).isEmpty();
  }

  @Test
  void theReturnFromAnEmptyClusterIsNoCopy() {
    poll(former, 3);
    var empty = new KafkaContent("C");
    poll(empty, 1);
    poll(empty.workerCommits(0, 2), 3);

    poll(former, 3);

    assertThat(events).isEmpty();
  }

  @Override
  public void onPolled(Set<PipelineKey> pipelines) {}

  @Override
  public void onTopicWarning(PipelineKey pipeline, String reason, String message) {
    events.add(reason + " " + message);
  }
}
