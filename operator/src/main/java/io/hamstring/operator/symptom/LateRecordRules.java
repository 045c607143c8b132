package io.hamstring.operator.symptom;

import io.hamstring.contract.settings.SortSettings;

/** The symptom of records that reach a {@code sort} stage behind its clock. */
final class LateRecordRules {

  private LateRecordRules() {}

  static ObservedCondition lateRecords(StageEvidence evidence) {
    return evidence
        .stage()
        .chain()
        .sort()
        .map(settings -> judge(evidence, settings))
        .orElseGet(SymptomType.LATE_RECORDS::healthy);
  }

  private static ObservedCondition judge(StageEvidence evidence, SortSettings settings) {
    var window = evidence.thresholds().recordWindow();
    long late = evidence.countersWithin(window).lateRecords();
    // The operator does not know when records were late before it began to observe the stage.
    boolean mayBeMore =
        evidence.window().observedDuration().compareTo(window) < 0
            && evidence.latest().workers().stream()
                    .map(worker -> worker.extensions().time())
                    .mapToLong(time -> time == null ? 0 : time.lateRecords())
                    .sum()
                > late;
    if (late == 0) {
      var healthy = evidence.healthyIfAllReported(SymptomType.LATE_RECORDS);
      return mayBeMore ? healthy.keepingEarlier() : healthy;
    }
    boolean rejects = settings.late() == SortSettings.Late.REJECT;
    var topic = evidence.stage().deadLetterTopic();
    return evidence.alert(
        rejects ? ProblemReason.LATE_RECORDS_REJECTED : ProblemReason.LATE_RECORDS_FORWARDED,
        late,
        "stage %s has %s %s in the last %s, beyond its lateness of %s. Late records %s; fix the"
            + " delayed producer, or increase the stage's config.lateness if all records can wait"
            + " that long",
        rejects ? topic == null ? "skipped" : "dead-lettered" : "forwarded",
        (mayBeMore ? "at least " : "") + late + (late == 1 ? " late record" : " late records"),
        StageEvidence.text(window),
        StageEvidence.text(settings.lateness()),
        rejects ? "are missing from the results" : "count at a later time");
  }
}
