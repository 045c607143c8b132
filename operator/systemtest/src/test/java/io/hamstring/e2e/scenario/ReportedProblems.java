package io.hamstring.e2e.scenario;

import static io.hamstring.e2e.scenario.BankPipeline.BALANCES;
import static io.hamstring.e2e.scenario.BankPipeline.COUNTER;
import static io.hamstring.e2e.scenario.BankPipeline.DATABASE;
import static io.hamstring.e2e.scenario.BankPipeline.DEAD_LETTERS;
import static io.hamstring.e2e.scenario.BankPipeline.INPUT;
import static io.hamstring.e2e.scenario.BankPipeline.OUTPUT;
import static io.hamstring.e2e.scenario.BankPipeline.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.PostgresServer;
import io.hamstring.e2e.scenario.BankPipeline.Payment;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Reads problems from the status of a pipeline. */
final class ReportedProblems {

private ReportedProblems() {}

  /** The problems of this type that {@code hamstring status} shows, with reason and message. */
  static List<String> problemsOf(HamstringPipeline resource, String type) {
    var status = resource.getStatus();
    var ofStages =
        status.stages.stream()
            .flatMap(stage -> Stream.ofNullable(stage.problems))
            .flatMap(List::stream);
    return Stream.concat(status.conditions.stream(), ofStages)
        .filter(condition -> condition.type.equals(type) && condition.status.equals("True"))
        .map(condition -> condition.reason + ": " + condition.message)
        .toList();
  }

  /** Collects each DataLoss until the cluster closes, however briefly it is reported. */
  static Set<String> recordDataLoss(ScenarioPipeline pipeline) {
    Set<String> losses = ConcurrentHashMap.newKeySet();
    var handler =
        new ResourceEventHandler<HamstringPipeline>() {
          @Override
          public void onAdd(HamstringPipeline resource) {
            losses.addAll(problemsOf(resource, "DataLoss"));
          }

          @Override
          public void onUpdate(HamstringPipeline before, HamstringPipeline resource) {
            onAdd(resource);
          }

          @Override
          public void onDelete(HamstringPipeline resource, boolean isStateUnknown) {
            onAdd(resource);
          }
        };
    pipeline.client().resources(HamstringPipeline.class).inAnyNamespace().inform(handler);
    return losses;
  }

}
