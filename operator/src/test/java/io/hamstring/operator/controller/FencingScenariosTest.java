package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.fencing.runtime.KillableMember;
import io.hamstring.operator.spec.ReservedPodNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator fences a dead worker, with a mock Kubernetes API and a real broker. */
@Tag("slow")
class FencingScenariosTest {

  private static final String NAME = "fenced";
  private static final String TOPIC = "in-fenced";
  private static final String PAUSE =
      "{\"metadata\": {\"annotations\": {\"hamstring.io/pause-reconciliation\": \"true\"}}}";
  private static final String DEPLOYMENT = "fenced-alerter";

  @TempDir static Path folder;

  private static BrokerProcess broker;
  private static MockApiServer api;

  @BeforeAll
  static void startCluster() {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    api = new MockApiServer();
  }

  @AfterAll
  static void stopCluster() {
    api.close();
    broker.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }

  private static KillableMember join(String pod, long restart) {
    return KillableMember.join(
        broker.bootstrapServers(),
        "classic",
        "hamstring_security_fenced_alerter",
        new Incarnation("security", NAME, "alerter", pod, restart),
        TOPIC);
  }

  private static void awaitAssignment(KillableMember one, KillableMember other) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> one.poll().size() == 1 & other.poll().size() == 1);
  }

  private static void awaitTakeover(KillableMember survivor) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> survivor.poll().size() == 2);
  }

  /** Takes a label off a running pod, which a watch with this label reports as a deletion. */
  private static void quarantine(String pod) {
    api.client
        .pods()
        .inNamespace(MockApiServer.NAMESPACE)
        .withName(pod)
        .edit(
            running -> {
              running.getMetadata().getLabels().remove(ReservedPodNames.NAME);
              return running;
            });
  }

  private static List<String> fencingEvents() {
    return api.events(NAME).stream()
        .filter(event -> event.getReason().equals("WorkerFenced"))
        .map(event -> event.getMessage())
        .toList();
  }

  @Test
  void deadWorkersAreFencedAndHaveEventsEvenIfThePipelineIsPaused() throws Exception {
    var operator = HamstringOperator.start(api.client, MockApiServer.settings());
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      api.apply(
          NAME,
          """
          kafka:
            bootstrapServers: '%s'
            groupProtocol: classic
            topics: {partitions: 2, replicationFactor: 1}
          stages:
            - {name: alerter, type: alerter, inputs: {topics: [%s]}, replicas: 2}
          """
              .formatted(broker.bootstrapServers(), TOPIC));
      eventually(() -> assertThat(api.deployment(DEPLOYMENT)).isNotNull());
      eventually(() -> assertThat(admin.listTopics().names().get()).contains(TOPIC));
      api.pod(DEPLOYMENT, DEPLOYMENT + "-a", 1);
      api.pod(DEPLOYMENT, DEPLOYMENT + "-b", 1);
      try (var survivor = join(DEPLOYMENT + "-a", 1)) {
        var first = join(DEPLOYMENT + "-b", 1);
        awaitAssignment(survivor, first);
        first.openTransaction(TOPIC, first.poll().iterator().next(), 3);
        first.die();

        api.restarted(DEPLOYMENT + "-b", "{\"boot\":1}\n");

        awaitTakeover(survivor);
        eventually(
            () ->
                assertThat(fencingEvents())
                    .singleElement()
                    .asString()
                    .contains(
                        "pod fenced-alerter-b",
                        "its container exited",
                        "removed group members: 1"));
        assertThat(OperatorHttp.metrics(operator))
            .containsPattern(
                "hamstring_fencing_seconds_count\\{cause=\"terminated\",.*result=\"removed\".*} 1");

        var second = join(DEPLOYMENT + "-b", 2);
        awaitAssignment(survivor, second);
        api.edit(NAME, PAUSE);
        eventually(() -> assertThat(api.condition(NAME, "Progressing")).isEqualTo("False Paused"));
        operator.close();
        operator = HamstringOperator.start(api.client, MockApiServer.settings());
        quarantine(DEPLOYMENT + "-a");
        second.die();
        api.client.pods().inNamespace(MockApiServer.NAMESPACE).withName(DEPLOYMENT + "-b").delete();

        awaitTakeover(survivor);
        eventually(() -> assertThat(fencingEvents()).hasSize(2));
        assertThat(fencingEvents())
            .as("only the deleted pod, not the living one without its label")
            .anyMatch(message -> message.contains("fenced-alerter-b (its pod is gone)"));
      }
    } finally {
      operator.close();
    }
  }
}
