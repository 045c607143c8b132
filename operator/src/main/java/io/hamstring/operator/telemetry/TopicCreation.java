package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks when the operator last created topics for a stage. A worker keeps reporting a topic as
 * missing until its next retry, even if the topic exists by now. Such outdated reports are ignored.
 *
 * @param at the time of the poll that created a topic, or null if none did
 * @param outdatedAttempts per worker process, the number of the recovery attempt whose report is
 *     outdated; {@link #NO_ATTEMPT} once the process has retried or recovered. The number is read
 *     from the first report after the poll that created the topic, because the worker can fail once
 *     more during that poll.
 */
public record TopicCreation(Instant at, Map<String, Integer> outdatedAttempts) {

  static final TopicCreation NONE = new TopicCreation(null, Map.of());

  private static final int NO_ATTEMPT = -1;

  TopicCreation plus(StageObservation observation) {
    if (observation.hasCreatedTopics()) {
      return new TopicCreation(observation.at(), Map.of());
    }
    if (at == null) {
      return this;
    }
    var attempts = new HashMap<String, Integer>();
    for (var worker : observation.workers()) {
      var report = worker.report();
      if (report != null
          && (worker.hasNewReport() || outdatedAttempts.containsKey(report.processId()))) {
        attempts.put(
            report.processId(), outdates(report) ? report.recovery().attempt() : NO_ATTEMPT);
      }
    }
    return new TopicCreation(at, Map.copyOf(attempts));
  }

  /** Whether the worker reports a missing topic, but may have looked for it before its creation. */
  public boolean outdates(WorkerReport report) {
    var recovery = report.recovery();
    return at != null
        && ReportedProblem.find(report, ProblemCode.TOPIC_MISSING).isPresent()
        && !report.startedAt().isAfter(at)
        && outdatedAttempts.getOrDefault(report.processId(), recovery.attempt())
            == recovery.attempt();
  }
}
