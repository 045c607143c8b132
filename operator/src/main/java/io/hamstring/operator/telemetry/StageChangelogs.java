package io.hamstring.operator.telemetry;

import java.util.List;

/**
 * What the operator has found wrong with the changelog topics of a stage.
 *
 * @param failures why the operator cannot create them or add partitions; workers may be able to use
 *     them anyway
 * @param notCompacted changelogs from which Kafka deletes old records, or that it does not compact
 * @param settingsProblems how their settings can damage the state, and the remedies
 */
public record StageChangelogs(
    List<String> failures, List<String> notCompacted, List<String> settingsProblems) {

  public static final StageChangelogs NOTHING_FOUND =
      new StageChangelogs(List.of(), List.of(), List.of());
}
