package io.hamstring.operator.fencing.runtime;

import static io.hamstring.operator.fencing.runtime.FencingTestGroup.awaitAssignment;
import static io.hamstring.operator.fencing.runtime.FencingTestGroup.awaitTakeover;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.operator.fencing.FencingCause;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.spec.Pipeline.FencingSettings;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import io.hamstring.operator.telemetry.WorkerPods;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses a real broker with Kafka's default session timeout (45 s) and transaction timeout (60 s).
 */
@Tag("slow")
class FencingControllerTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static Admin admin;

  private FencingTestGroup group;

  @BeforeAll
  static void startBroker() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
  }

  @AfterAll
  static void stopBroker() {
    admin.close(Duration.ZERO);
    broker.close();
  }

  @BeforeEach
  void createGroup() throws Exception {
    group = FencingTestGroup.of(broker.bootstrapServers(), admin, true, Duration.ofSeconds(45));
  }

  @AfterEach
  void closeGroup() {
    group.close();
  }

  private long lastStable() throws Exception {
    var partition = new TopicPartition(group.output(), 0);
    return admin
        .listOffsets(
            Map.of(partition, OffsetSpec.latest()),
            new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
        .partitionResult(partition)
        .get()
        .offset();
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void deadWorkerIsFencedAndItsPartitionsAreTakenOver(String protocol) throws Exception {
    try (var survivor = group.join(protocol, "a", 1)) {
      var dead = group.join(protocol, "b", 3);
      awaitAssignment(survivor, dead);
      var read = dead.poll().iterator().next();
      dead.openTransaction(group.output(), read, 7);
      var before = lastStable();
      dead.die();

      group
          .fencingController()
          .onPodChanged(
              group.podState("b", ContainerPhase.RUNNING, 0),
              group.podState("b", ContainerPhase.ENDED, 3));

      awaitTakeover(survivor);
      await().atMost(PATIENCE).until(() -> lastStable() > before);
      await().atMost(PATIENCE).until(() -> group.ended.size() == 1);
      assertThat(group.ended.get(0).hasRemovedMember()).isTrue();
      assertThat(group.ended.get(0).deadWorker().restart()).isEqualTo(3);
      assertThat(group.stableOffsets()).doesNotContain(read);
      survivor.openTransaction(group.output(), read, 8);
      survivor.commit();
      await().atMost(PATIENCE).until(() -> group.stableOffsets().contains(read));
    }
  }

  @Test
  void workerWhosePodRefusesConnectionsIsFencedBeforeTheKubeletReportsItsDeath() throws Exception {
    try (var survivor = group.join("consumer", "a", 1);
        var serverOfSurvivor = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var serverOfDead = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      var dead = group.join("consumer", "b", 1);
      awaitAssignment(survivor, dead);
      group.pods.add(group.running("a", serverOfSurvivor));
      group.pods.add(group.running("b", serverOfDead));
      group.observe(Instant.now());
      var connection = serverOfDead.accept();
      dead.die();
      serverOfDead.close();
      connection.close();

      awaitTakeover(survivor);
      await().atMost(PATIENCE).until(() -> group.ended.size() == 1);
      assertThat(group.ended.get(0).hasRemovedMember()).isTrue();
      assertThat(group.ended.get(0).deadWorker().restart()).isEqualTo(1);
      assertThat(group.ended.get(0).deadWorker().cause()).isEqualTo(FencingCause.TERMINATED);
    }
  }

  @Test
  void refusedConnectionDoesNotFenceANewPodWithTheSameName() throws Exception {
    try (var other = group.join("classic", "a", 1);
        var successor = group.join("classic", "b", 1);
        var serverOfOther = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var serverOfDeleted = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      awaitAssignment(other, successor);
      group.pods.add(group.running("a", serverOfOther));
      group.pods.add(group.running("b", serverOfDeleted));
      group.observe(Instant.now());
      var connection = serverOfDeleted.accept();
      group.pods.set(1, WorkerPods.recreated(group.key(), group.pod("b")));

      serverOfDeleted.close();
      connection.close();

      await().during(Duration.ofSeconds(2)).atMost(PATIENCE).until(group.ended::isEmpty);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOtherWorkersAreNotifiedOfARemoval(boolean hasStandbys) throws Exception {
    group.fencingController().close();
    group.startFencing(hasStandbys);
    try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      group.pods.add(group.running("a", server));

      group
          .fencingController()
          .onPodChanged(
              group.podState("b", ContainerPhase.RUNNING, 0),
              group.podState("b", ContainerPhase.ENDED, 1));

      if (hasStandbys) {
        // A standby worker has a second to take the partitions first.
        server.setSoTimeout(500);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
      }
      server.setSoTimeout((int) PATIENCE.toMillis());
      awaitNotification(server);
    }
  }

  @Test
  void theOtherWorkersAreNotifiedWhenATerminatingWorkerHasEnded() throws Exception {
    try (var other = group.join("consumer", "a", 1);
        var ending = group.join("consumer", "b", 1);
        var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      awaitAssignment(other, ending);
      server.setSoTimeout((int) PATIENCE.toMillis());
      var serverOfEnding = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      group.pods.add(group.running("a", server));
      group.pods.add(group.running("b", serverOfEnding));
      group.observe(Instant.now());
      var connection = serverOfEnding.accept();
      var idleConnection = server.accept();
      group.pods.set(1, group.running("b", serverOfEnding, true));

      serverOfEnding.close();
      connection.close();

      awaitNotification(server);
      assertThat(group.ended).isEmpty();
      idleConnection.close();
    }
  }

  private static void awaitNotification(ServerSocket server) throws IOException {
    String line;
    do {
      try (var request = server.accept()) {
        var input = new InputStreamReader(request.getInputStream(), UTF_8);
        line = new BufferedReader(input).readLine();
      }
      // The operator first opens a connection to see whether the worker is alive.
    } while (line == null);
    assertThat(line).isEqualTo("POST /member-removed HTTP/1.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void restartedOperatorFinishesFencing(String protocol) throws Exception {
    try (var survivor = group.join(protocol, "a", 1)) {
      var dead = group.join(protocol, "b", 2);
      awaitAssignment(survivor, dead);
      dead.openTransaction(group.output(), dead.poll().iterator().next(), 7);
      dead.die();
      // The earlier operator was killed between fencing and removal.
      group.fencingController().close();
      admin.fenceProducers(List.of(group.incarnation("b", 2).transactionalId())).all().get();

      group.pods.add(group.podState("a", ContainerPhase.RUNNING, 0));
      // The pod already has a new container.
      group.pods.add(group.podState("b", ContainerPhase.RUNNING, 2));
      group.startFencing();
      group.poll();

      awaitTakeover(survivor);
      await().atMost(PATIENCE).until(() -> !group.ended.isEmpty());
      assertThat(group.ended.get(0).hasRemovedMember()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void restartedWorkerIsNotFencedWithItsPredecessor(String protocol) throws Exception {
    try (var survivor = group.join(protocol, "a", 1)) {
      var dead = group.join(protocol, "b", 1);
      awaitAssignment(survivor, dead);
      dead.openTransaction(group.output(), dead.poll().iterator().next(), 7);
      dead.die();
      try (var next = group.join(protocol, "b", 2)) {
        group
            .fencingController()
            .onPodChanged(
                group.podState("b", ContainerPhase.RUNNING, 0),
                group.podState("b", ContainerPhase.RUNNING, 1));

        awaitAssignment(survivor, next);
        await().atMost(PATIENCE).until(() -> group.ended.size() == 1);
        assertThat(group.ended.get(0).hasRemovedMember()).isTrue();
        next.openTransaction(group.output(), next.poll().iterator().next(), 9);
        next.commit();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void podMissingInTheCacheIsDeadOnlyIfTheApiServerConfirmsIt(String protocol) throws Exception {
    try (var survivor = group.join(protocol, "a", 1)) {
      var other = group.join(protocol, "b", 4);
      awaitAssignment(survivor, other);
      other.openTransaction(group.output(), other.poll().iterator().next(), 7);
      other.die();
      group.pods.add(group.podState("a", ContainerPhase.RUNNING, 0));
      // An earlier operator has seen the pod.
      group.fencingController().close();
      group.telemetryStore.updateOwnPods(group.key(), Set.of(group.pod("b")));
      group.startFencing();
      group.poll();
      // The API server does not answer, so it is unknown whether the pod is deleted.
      group.awaitPollsFor(Duration.ofSeconds(2));
      assertThat(group.ended).isEmpty();

      group.gone.add(group.pod("b"));

      awaitTakeover(survivor);
      await().atMost(PATIENCE).until(() -> !group.ended.isEmpty());
      assertThat(group.ended.get(0).deadWorker().restart()).isEqualTo(4);
      assertThat(group.ended.get(0).deadWorker().cause()).isEqualTo(FencingCause.POD_GONE);
    }
  }

  @Test
  void workerOfAnotherClusterIsRemovedOnlyOnRequestAndOnlyOnce() throws Exception {
    try (var foreign = group.join("classic", "a", 1)) {
      awaitTakeover(foreign);
      group.gone.add(group.pod("a"));
      group.poll();
      group.awaitPollsFor(Duration.ofSeconds(1));
      assertThat(group.ended).isEmpty();

      var member = group.incarnation("a", 1).instanceId();
      group.change(new FencingSettings(true, Duration.ofSeconds(10), false, Set.of(member)));

      await()
          .atMost(PATIENCE)
          .until(() -> group.ended.stream().anyMatch(FencingTask::hasRemovedMember));
      assertThat(group.ended.get(0).deadWorker().cause()).isEqualTo(FencingCause.REQUESTED);
      await().atMost(PATIENCE).until(() -> foreign.poll().size() == 2 && group.members() == 1);
      group.awaitPollsFor(Duration.ofSeconds(1));
      assertThat(group.ended).filteredOn(FencingTask::hasRemovedMember).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void frozenWorkerIsFencedAndCannotCommitLater(String protocol) throws Exception {
    try (var survivor = group.join(protocol, "a", 1);
        var frozen = group.join(protocol, "b", 1);
        var serverOfSurvivor = new FreezableWorker(group.pod("a"));
        var serverOfFrozen = new FreezableWorker(group.pod("b"))) {
      group.change(new FencingSettings(true, Duration.ofSeconds(1), true, Set.of()));
      awaitAssignment(survivor, frozen);
      var read = frozen.poll().iterator().next();
      frozen.openTransaction(group.output(), read, 7);
      group.feed();
      group.pods.add(serverOfSurvivor.podOf(group.key()));
      group.pods.add(serverOfFrozen.podOf(group.key()));
      group.observe(Instant.now());

      // No further poll follows, and the pod stays ready.
      serverOfFrozen.freeze();

      await().atMost(PATIENCE).until(() -> group.ended.size() == 1);
      assertThat(group.ended.get(0).deadWorker().cause()).isEqualTo(FencingCause.FROZEN);
      assertThat(group.ended.get(0).hasRemovedMember()).isTrue();
      assertThatThrownBy(frozen::commit).isInstanceOf(KafkaException.class);
      assertThat(group.stableOffsets()).doesNotContain(read);
      // The same worker joins again; this membership must stay.
      awaitAssignment(survivor, frozen);
      assertThat(group.ended).hasSize(1);
    }
  }

  /**
   * KAFKA-21279: the coordinator cannot write the leave to the log and forgets the session timer.
   */
  @Test
  void memberWithLostLeaveRequestIsRemoved() throws Exception {
    try (var survivor = group.join("consumer", "a", 1)) {
      var leaving = group.join("consumer", "b", 1);
      awaitAssignment(survivor, leaving);
      offsetsTopic("max.message.bytes", "80");
      try {
        leaving.close();
      } finally {
        offsetsTopic("max.message.bytes", null);
      }
      assertThat(group.members()).as("the leave was lost").isGreaterThan(1);

      group.pods.add(group.podState("a", ContainerPhase.RUNNING, 0));
      group.pods.add(group.podState("b", ContainerPhase.ENDED, 1));
      group.poll();

      awaitTakeover(survivor);
      await().atMost(PATIENCE).until(() -> group.members() == 1);
    }
  }

  private static void offsetsTopic(String setting, String value) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets");
    var change =
        new AlterConfigOp(
            new ConfigEntry(setting, value),
            value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
    // The broker applies the setting after it has read the metadata log.
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              var now = admin.describeConfigs(List.of(topic)).all().get().get(topic).get(setting);
              return now.value().equals("80") == (value != null);
            });
  }
}
