package io.hamstring.operator.fencing.runtime;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.fencing.StageFencingConfig;
import io.hamstring.operator.fencing.runtime.FencingController.FencingListener;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.polling.TelemetryPoller;
import io.hamstring.operator.resources.PodLookup;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.Pipeline.FencingSettings;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.OffsetOrigins;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import io.hamstring.operator.telemetry.WorkerPods;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A stage with two partitions at a real broker, and a fencing controller with prepared pods. */
final class FencingTestGroup implements AutoCloseable {

  static final PipelineKey PIPELINE = new PipelineKey("security", "dns");

  final TelemetryStore telemetryStore = new TelemetryStore();
  final List<WorkerPod> pods = new CopyOnWriteArrayList<>();
  final Set<String> gone = ConcurrentHashMap.newKeySet();
  volatile boolean isWatchingPods = true;
  final List<FencingTask> ended = new CopyOnWriteArrayList<>();
  final String name = "s" + Long.toString(System.nanoTime(), 36);
  private final String servers;
  private final KafkaCluster kafkaCluster;
  private final Admin admin;
  private volatile FencingSettings rules;
  private final Duration session;
  private volatile FencingController fencingController;
  private TelemetryPoller telemetryPoller;

  private FencingTestGroup(
      String servers,
      KafkaCluster kafkaCluster,
      Admin admin,
      FencingSettings rules,
      Duration session) {
    this.servers = servers;
    this.kafkaCluster = kafkaCluster;
    this.admin = admin;
    this.rules = rules;
    this.session = session;
  }

  static FencingTestGroup of(String servers, Admin admin, boolean enabled, Duration session)
      throws Exception {
    return of(servers, new KafkaCluster(servers, "", Map.of()), admin, enabled, session);
  }

  /**
   * The same with other credentials for fencing.
   *
   * @param cluster the broker with the credentials for fencing
   */
  static FencingTestGroup of(
      String servers, KafkaCluster kafkaCluster, Admin admin, boolean enabled, Duration session)
      throws Exception {
    var rules = new FencingSettings(enabled, Duration.ofSeconds(10), false, Set.of());
    var group = new FencingTestGroup(servers, kafkaCluster, admin, rules, session);
    admin
        .createTopics(
            List.of(
                new NewTopic(group.input(), 2, (short) 1),
                new NewTopic(group.output(), 1, (short) 1)))
        .all()
        .get();
    group.startFencing();
    return group;
  }

  /** Starts a new fencing controller, like a restarted operator. */
  void startFencing() {
    startFencing(false);
  }

  void startFencing(boolean hasStandbys) {
    var controller =
        new FencingController(
            telemetryStore,
            new PodLookup() {
              @Override
              public List<WorkerPod> podsOf(StageKey stage) {
                return List.copyOf(pods);
              }

              @Override
              public boolean isWatching(String namespace) {
                return isWatchingPods;
              }

              @Override
              public Optional<WorkerPod> find(String namespace, String pod) {
                if (gone.contains(pod)) {
                  return Optional.empty();
                }
                throw new KubernetesClientException("the API server does not answer");
              }
            },
            new FencingListener() {
              @Override
              public void onResult(FencingTask fencingTask) {
                ended.add(fencingTask);
              }

              @Override
              public void announce(FencingTask fencingTask) {}
            },
            Clock.systemUTC());
    controller.watch(PIPELINE, kafkaCluster, List.of(stage(hasStandbys)));
    fencingController = controller;
  }

  void change(FencingSettings settings) {
    rules = settings;
    fencingController.watch(PIPELINE, kafkaCluster, List.of(stage(false)));
  }

  FencingController fencingController() {
    return fencingController;
  }

  void awaitPollsFor(Duration time) {
    var end = Instant.now().plus(time);
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> telemetryStore.of(key()).filter(w -> w.latest().at().isAfter(end)).isPresent());
  }

  /** Starts to poll the broker and passes the results to fencing. */
  void poll() {
    telemetryPoller =
        new TelemetryPoller(
            telemetryStore,
            new NameIndex(),
            (asking, topicName, clusterId) -> Claim.NONE,
            stage -> List.of(),
            pipelines -> fencingController.onPolled(pipelines),
            Clock.systemUTC(),
            Duration.ofMillis(200));
    telemetryPoller.watch(
        new PipelinePollConfig(
            PIPELINE,
            new KafkaCluster(servers, "", Map.of()),
            GroupProtocol.CLASSIC,
            Duration.ZERO,
            List.of(),
            List.of(
                new StagePollConfig(
                    key(),
                    group(),
                    OffsetReset.EARLIEST,
                    List.of(input()),
                    List.of(output()),
                    Duration.ofMinutes(10),
                    false,
                    Set.of())),
            Set.of(),
            SortedTopics.NONE));
  }

  StageKey key() {
    return PIPELINE.stage(name);
  }

  String group() {
    return "group-" + name;
  }

  String input() {
    return "in-" + name;
  }

  String output() {
    return "out-" + name;
  }

  private StageFencingConfig stage(boolean hasStandbys) {
    return new StageFencingConfig(key(), group(), "dns-" + name + "-", session, rules, hasStandbys);
  }

  String pod(String suffix) {
    return "dns-" + name + "-" + suffix;
  }

  Incarnation incarnation(String suffix, long restart) {
    return new Incarnation("security", "dns", name, pod(suffix), restart);
  }

  WorkerPod podState(String suffix, ContainerPhase containerPhase, long lastDeadRestart) {
    return WorkerPods.of(
        key(), pod(suffix), containerPhase, lastDeadRestart, true, true, false, null);
  }

  /** A ready pod with this HTTP server. */
  WorkerPod running(String suffix, ServerSocket http) {
    return running(suffix, http, false);
  }

  WorkerPod running(String suffix, ServerSocket http, boolean terminating) {
    var reportUri = URI.create("http://127.0.0.1:" + http.getLocalPort() + "/report");
    return WorkerPods.of(
        key(), pod(suffix), ContainerPhase.RUNNING, 0, true, true, terminating, reportUri);
  }

  /** Writes a record to each input partition. */
  void feed() {
    var settings = Map.<String, Object>of("bootstrap.servers", servers);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.send(new ProducerRecord<>(input(), 0, null, new byte[] {1}));
      producer.send(new ProducerRecord<>(input(), 1, null, new byte[] {1}));
    }
  }

  /**
   * Passes the current state of the group to fencing as if it were {@code at}. The pods a and b
   * answer, except for silent ones.
   */
  void observe(Instant at, String... silent) throws Exception {
    var description =
        admin.describeConsumerGroups(List.of(group())).describedGroups().get(group()).get();
    var partitionOffsets =
        new PartitionOffsets(
            MaybeUnknownLong.of(-1),
            MaybeUnknownLong.of(0),
            MaybeUnknownLong.of(9),
            MaybeUnknownLong.of(9));
    telemetryStore.record(
        key(),
        Duration.ofMinutes(10),
        new StageObservation(
            at,
            ClusterConnectivity.REACHABLE,
            OffsetReset.EARLIEST,
            new TreeMap<>(
                Map.of(
                    new Partition(input(), 0),
                    partitionOffsets,
                    new Partition(input(), 1),
                    partitionOffsets)),
            OffsetOrigins.UNKNOWN,
            new TreeMap<>(),
            false,
            List.of(),
            members(description),
            Stream.of("a", "b")
                .map(suffix -> observed(pod(suffix), !List.of(silent).contains(suffix), at))
                .toList(),
            StageTransactions.NONE,
            FencingStatus.NOTHING_FOUND,
            StageRetention.UNKNOWN,
            StageChangelogs.NOTHING_FOUND,
            List.of(),
            List.of()));
    fencingController.onPolled(Set.of(PIPELINE));
  }

  private static WorkerObservation observed(String pod, boolean answers, Instant at) {
    return answers
        ? new WorkerObservation(
            pod,
            "Running",
            true,
            0,
            0,
            StageObservations.Report.of(pod, 1).report(),
            at,
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty())
        : new WorkerObservation(
            pod,
            "Running",
            false,
            0,
            0,
            null,
            null,
            "timed out",
            false,
            ContainerEnd.NONE,
            OptionalLong.empty());
  }

  private static GroupMembers members(ConsumerGroupDescription group) {
    return GroupMembers.of(
        group.members().stream()
            .map(
                member ->
                    new GroupMember(
                        member.consumerId(),
                        member.groupInstanceId().orElse(""),
                        member.clientId(),
                        member.host(),
                        member.assignment().topicPartitions().stream()
                            .map(one -> new Partition(one.topic(), one.partition()))
                            .collect(Collectors.toSet())))
            .toList());
  }

  /** The missing permissions in the latest observation. */
  List<String> missingPermissions() {
    return telemetryStore
        .of(key())
        .map(window -> window.latest().fencing().missingPermissions())
        .orElse(List.of());
  }

  KillableMember join(String protocol, String suffix, long restart) {
    return KillableMember.join(servers, protocol, group(), incarnation(suffix, restart), input());
  }

  /** Waits until both are members with one partition each. */
  static void awaitAssignment(KillableMember one, KillableMember other) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> one.poll().size() == 1 & other.poll().size() == 1);
  }

  static void awaitTakeover(KillableMember survivor) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> survivor.poll().size() == 2);
  }

  /** Partitions with a committed offset and no pending one. */
  Set<TopicPartition> stableOffsets() throws Exception {
    var options = new ListConsumerGroupOffsetsOptions();
    options.requireStable(true);
    return admin
        .listConsumerGroupOffsets(group(), options)
        .partitionsToOffsetAndMetadata()
        .get()
        .keySet();
  }

  int members() throws Exception {
    return admin
        .describeConsumerGroups(List.of(group()))
        .describedGroups()
        .get(group())
        .get()
        .members()
        .size();
  }

  @Override
  public void close() {
    if (telemetryPoller != null) {
      telemetryPoller.close();
    }
    fencingController.close();
  }
}
