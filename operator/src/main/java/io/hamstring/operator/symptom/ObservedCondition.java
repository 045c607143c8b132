package io.hamstring.operator.symptom;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hamstring.operator.message.Runbook;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The status of a condition according to one poll. Its JSON is part of {@code status.memory}, which
 * only has active symptoms.
 *
 * @param reason a stable word in CamelCase
 * @param explanation says where the problem is, how large it is, and what to do
 * @param magnitude stands for what the message is about; the message is updated when this changes
 * @param endedReasons reasons of an active symptom that this poll disproves, although the status is
 *     unknown or an earlier one stays
 * @param keepsEarlier whether an earlier status stays, because the operator has not observed the
 *     stage for long enough to know better. An unknown status never keeps a healthy one
 * @param stopsStage whether the stage processes nothing because of this symptom
 * @param presentSince since when the symptom is known to last, if its evidence says so; or null. A
 *     new leader then need not watch it for the whole debounce time
 * @param records some of the records that must pass before the symptom ends
 * @param restored whether only an earlier operator has seen this active symptom
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonIgnoreProperties({
  "status",
  "message",
  "explanation",
  "magnitude",
  "endedReasons",
  "keepsEarlier",
  "presentSince",
  "restored"
})
public record ObservedCondition(
    ConditionStatus status,
    @JsonProperty(required = true) String reason,
    Message explanation,
    long magnitude,
    Set<String> endedReasons,
    boolean keepsEarlier,
    boolean stopsStage,
    Instant presentSince,
    List<WaitingRecord> records,
    boolean restored) {

  /** A stage with many partitions must not fill the status. */
  private static final int MAX_RECORDS = 20;

  public ObservedCondition {
    // Messages quote errors of stages, and these may quote records.
    explanation = explanation == null ? null : explanation.printable();
    endedReasons = endedReasons == null ? Set.of() : endedReasons;
    records = records == null ? List.of() : records;
  }

  public static ObservedCondition of(ConditionStatus status, String reason, String message) {
    return of(status, reason, Message.plain(message), 0, false);
  }

  public String message() {
    return explanation == null ? null : explanation.text();
  }

  public static ObservedCondition alert(String reason, long magnitude, String message) {
    return of(ConditionStatus.TRUE, reason, Message.plain(message), magnitude, false);
  }

  private static ObservedCondition of(
      ConditionStatus status, String reason, Message message, long magnitude, boolean restored) {
    return new ObservedCondition(
        status, reason, message, magnitude, Set.of(), false, false, null, List.of(), restored);
  }

  /** An active problem. Its message gets the pointer to the runbook. */
  public static ObservedCondition alert(ProblemReason reason, long magnitude, Message message) {
    var text = Runbook.pointTo(reason.runbookSection(), message.text());
    var pointing = new Message(text, message.remedyIndex());
    return of(ConditionStatus.TRUE, reason.id(), pointing, magnitude, false);
  }

  public static ObservedCondition unknown(String reason, String message) {
    return of(ConditionStatus.UNKNOWN, reason, message);
  }

  /** The same, and also disproves symptoms with these {@code reasons}. */
  public ObservedCondition withEndedReasons(String... reasons) {
    return with(Set.of(reasons), keepsEarlier, stopsStage, presentSince, records);
  }

  ObservedCondition withEndedReasons(ProblemReason... reasons) {
    return withEndedReasons(Stream.of(reasons).map(ProblemReason::id).toArray(String[]::new));
  }

  /** The same, but an earlier status stays as it is. */
  public ObservedCondition keepingEarlier() {
    return with(endedReasons, true, stopsStage, presentSince, records);
  }

  /** The same; {@code stops} says whether the stage processes nothing because of the symptom. */
  public ObservedCondition stoppingStage(boolean stops) {
    return with(endedReasons, keepsEarlier, stops, presentSince, records);
  }

  /** The same, but known to have lasted since that moment. */
  public ObservedCondition since(Instant moment) {
    return with(endedReasons, keepsEarlier, stopsStage, moment, records);
  }

  /** The same, but it lasts until these records have passed. */
  public ObservedCondition waitingAt(List<WaitingRecord> all) {
    var first =
        all.stream()
            .distinct()
            .sorted(
                Comparator.comparing(WaitingRecord::topic).thenComparing(WaitingRecord::partition))
            .limit(MAX_RECORDS)
            .toList();
    return with(endedReasons, keepsEarlier, stopsStage, presentSince, first);
  }

  private ObservedCondition with(
      Set<String> ended, boolean keeps, boolean stops, Instant since, List<WaitingRecord> at) {
    return new ObservedCondition(
        status, reason, explanation, magnitude, ended, keeps, stops, since, at, restored);
  }

  /** The same as a new operator reads it from the status. */
  public ObservedCondition restoredWith(Message storedMessage) {
    return of(ConditionStatus.TRUE, reason, storedMessage, 0, true)
        .stoppingStage(stopsStage)
        .waitingAt(records);
  }

  /** Whether this status ends {@code alert}, even if it is unknown or keeps an earlier one. */
  public boolean ends(ObservedCondition alert) {
    return status != ConditionStatus.TRUE
        && alert.reason != null
        && endedReasons.contains(alert.reason);
  }

  /** Whether {@code newer} differs enough to replace this message. */
  public boolean isOutdatedBy(ObservedCondition newer) {
    return status != newer.status
        || !reason.equals(newer.reason)
        || stopsStage != newer.stopsStage
        || restored != newer.restored
        || magnitude != newer.magnitude
        || !records.equals(newer.records);
  }
}
