package io.hamstring.operator.polling;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.ChangelogProvisioner;
import io.hamstring.operator.kafka.ChangelogSettingsCheck;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.kafka.TestClusterResults;
import io.hamstring.operator.kafka.TopicProvisioner;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.kafka.TopicWarning;
import io.hamstring.operator.polling.TelemetryPoller.PollListener;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.RequiredTopics;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** Changelogs on brokers that refuse requests, and of stages whose workers ask for them. */
class ChangelogProvisionerTest {

  private static final StageKey STAGE = new PipelineKey("security", "dns").stage("count");
  private static final String CHANGELOG = "g-changelog-in";

  private final TelemetryStore store = new TelemetryStore();
  private final List<NewTopic> requests = new ArrayList<>();
  private final Deque<Exception> refusals = new ArrayDeque<>();
  private final List<String> events = new ArrayList<>();
  private final TopicChangeNotifier notifier =
      new TopicChangeNotifier(
          new PollListener() {
            @Override
            public void onPolled(Set<PipelineKey> pipelines) {}

            @Override
            public void onTopicWarning(PipelineKey pipeline, String reason, String message) {
              events.add(reason);
            }
          },
          store);
  private List<RequiredTopic> managed = List.of(RequiredTopics.of("in", 2, (short) 3, Map.of()));

  private CreateTopicsResult create(Collection<?> topics) {
    topics.forEach(topic -> requests.add((NewTopic) topic));
    var answer = new KafkaFutureImpl<CreateTopicsResult.TopicMetadataAndConfig>();
    if (refusals.isEmpty()) {
      answer.complete(null);
    } else {
      answer.completeExceptionally(refusals.remove());
    }
    return new CreateTopicsResult(Map.of(CHANGELOG, answer)) {};
  }

  /** The broker requires two in-sync replicas. */
  private static DescribeConfigsResult brokerConfig() {
    var config = new Config(List.of(new ConfigEntry("min.insync.replicas", "2")));
    var broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
    return new DescribeConfigsResult(Map.of(broker, KafkaFuture.completedFuture(config))) {};
  }

  /** Polls two brokers that lack the changelog, and returns what the operator could not do. */
  private List<String> poll(Report worker) {
    var span = Duration.ofMinutes(10);
    store.record(STAGE, span, StageObservations.at(0).worker(worker.report()).build());
    var pipelines =
        List.of(
            new PipelinePollConfig(
                STAGE.pipeline(),
                null,
                GroupProtocol.CLASSIC,
                Duration.ZERO,
                managed,
                List.of(
                    new StagePollConfig(
                        STAGE,
                        "g",
                        OffsetReset.EARLIEST,
                        List.of("in"),
                        List.of(),
                        span,
                        false,
                        Set.of())),
                Set.of(),
                SortedTopics.NONE));
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "describeCluster" -> TestClusterResults.withBrokers(1);
                      case "describeConfigs" -> brokerConfig();
                      default -> create((Collection<?>) arguments[0]);
                    });
    var failures =
        new HashMap<>(
            Map.of(
                CHANGELOG,
                new TopicFailure(Operation.DESCRIBE, new UnknownTopicOrPartitionException())));
    var warnings = new ArrayList<TopicWarning>();
    var changelogs = new ChangelogProvisioner(pipelines, store);
    changelogs.provision(
        new TopicProvisioner(admin, warnings::add, new HashSet<>()), Map.of(), failures, 2);
    notifier.warn(pipelines, warnings, changelogs, new RetentionPoller(), ClusterPoll.Scope.ALL);
    return changelogs.problemsOf(STAGE, failures, new ChangelogSettingsCheck()).failures();
  }

  private static Report stateful() {
    return Report.of("w-0", 1).state(null, null);
  }

  @Test
  void customStageGetsItsChangelogWhenItReportsState() {
    poll(Report.of("w-0", 1));
    assertThat(requests).isEmpty();

    assertThat(poll(stateful())).isEmpty();
    assertThat(requests)
        .containsExactly(new NewTopic(CHANGELOG, 2, (short) 3).configs(ChangelogTopics.CONFIG));
  }

  @Test
  void changelogInheritsDurabilityButNotRetention() {
    var config =
        Map.of("min.insync.replicas", "2", "retention.ms", "1", "cleanup.policy", "delete");
    managed = List.of(RequiredTopics.of("in", 2, (short) 3, config));

    poll(stateful());

    assertThat(requests.get(0).configs())
        .containsEntry("min.insync.replicas", "2")
        .containsEntry("cleanup.policy", "compact")
        .doesNotContainKey("retention.ms");
  }

  @Test
  void nothingIsCreatedWithoutConsent() {
    managed = List.of();

    assertThat(poll(stateful())).singleElement().asString().contains("spec.kafka.topics.create");
    assertThat(requests).isEmpty();
  }

  @Test
  void refusedSettingsAreGivenUpStepByStepAndReported() {
    refusals.add(new PolicyViolationException("segment.bytes"));

    assertThat(poll(stateful())).isEmpty();
    assertThat(requests).hasSize(2);
    assertThat(requests.get(1).configs())
        .containsEntry("segment.bytes", "52428800")
        .containsEntry("segment.ms", "600000")
        .containsEntry("delete.retention.ms", "86400000");
    assertThat(events).containsExactly("ChangelogSettingsRefused");
  }

  @Test
  void refusalOfAllSettingsIsNamed() {
    ChangelogSettings.attempts()
        .forEach(each -> refusals.add(new PolicyViolationException("no compacted topics")));

    assertThat(poll(stateful())).singleElement().asString().endsWith("no compacted topics");
    assertThat(events).isEmpty();
  }

  @Test
  void exceededQuotaIsNamed() {
    ChangelogSettings.attempts()
        .forEach(each -> refusals.add(new InvalidRequestException("too many partitions")));

    assertThat(poll(stateful())).singleElement().asString().endsWith("too many partitions");
  }

  @Test
  void refusedReplicationFactorIsLoweredAndReported() {
    refusals.add(new InvalidReplicationFactorException("3"));

    assertThat(poll(stateful())).isEmpty();
    assertThat(requests).extracting(topic -> (int) topic.replicationFactor()).containsExactly(3, 2);
    assertThat(events).containsExactly("ReplicationFactorReduced");
  }

  @Test
  void missingPermissionIsNamed() {
    refusals.add(new TopicAuthorizationException("no"));

    assertThat(poll(stateful()))
        .containsExactly("grant the operator Describe, Create and Alter on topic " + CHANGELOG);
  }

  @Test
  void storeThatStartsEmptyAfterAnUpgradeIsAnnouncedOnce() {
    var upgraded =
        Report.of("w-0", 1).state(null, new StateReport.Loss("in", 0, false, "older worker", T0));

    poll(upgraded);
    poll(upgraded);

    assertThat(events).containsExactly("StateStartedEmpty");
  }
}
