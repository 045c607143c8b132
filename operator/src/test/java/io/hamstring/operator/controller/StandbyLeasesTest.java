package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.resources.StagePodSource;
import io.hamstring.operator.standby.StageStandbyConfig;
import io.hamstring.operator.standby.runtime.StandbyController;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePods;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerPods;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A standby worker joins its group if the operator does not renew its role. */
class StandbyLeasesTest {

  private static final String POD = "dns-detector-0";
  private static final PipelineKey PIPELINE = new PipelineKey("security", "dns");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private static StagePodSource onlyPod(FakeWorker worker) {
    var reportUri = URI.create("http://127.0.0.1:" + worker.port() + "/report");
    var pods = new StagePods(0, 1, "template", List.of(WorkerPods.running(POD, reportUri)));
    return new StagePodSource() {
      @Override
      public Optional<StagePods> withStandbys(StageKey stage, String deploymentName, int standby) {
        return Optional.of(pods);
      }

      @Override
      public void setDeletionCost(String namespace, String pod, int cost) {}
    };
  }

  @Test
  void eachPollRenewsTheRoleOfAStandbyWorker() {
    var stage = PIPELINE.stage("detector");
    var report = Report.of(POD, 1).role(WorkerRole.STANDBY).report();
    var telemetryStore = new TelemetryStore();
    telemetryStore.record(stage, POLL_INTERVAL, StageObservations.at(0).worker(report).build());
    var clock = Clock.fixed(StageObservations.T0, ZoneOffset.UTC);

    try (var worker = new FakeWorker(report);
        var controller =
            new StandbyController(telemetryStore, onlyPod(worker), clock, POLL_INTERVAL)) {
      controller.watch(PIPELINE, List.of(new StageStandbyConfig(stage, "dns-detector", 1, "")));

      // The first two renewals may be due to the new configuration.
      for (int poll = 0; poll < 3; poll++) {
        int before = worker.roleRequestCount();
        controller.onPolled(Set.of(PIPELINE));
        await().untilAsserted(() -> assertThat(worker.roleRequestCount()).isGreaterThan(before));
      }
    }
  }
}
