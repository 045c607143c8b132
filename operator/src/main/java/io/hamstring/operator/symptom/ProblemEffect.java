package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.SymptomType.ABORTS_WHILE_LAG_GROWS;
import static io.hamstring.operator.symptom.SymptomType.EVENT_TIME_STALLED;
import static io.hamstring.operator.symptom.SymptomType.FALLING_BEHIND;
import static io.hamstring.operator.symptom.SymptomType.INPUT_WITHOUT_OUTPUT;
import static io.hamstring.operator.symptom.SymptomType.PARTITION_STALLED;
import static io.hamstring.operator.symptom.SymptomType.WORKERS_NOT_READY;

import java.util.Set;

/** The other symptoms of the same stage that a problem explains. */
enum ProblemEffect {
  NOTHING,
  HELD_TIME(EVENT_TIME_STALLED),
  LAG(FALLING_BEHIND, EVENT_TIME_STALLED),
  STALLS(PARTITION_STALLED, FALLING_BEHIND, EVENT_TIME_STALLED),
  SLOW_WRITES(ABORTS_WHILE_LAG_GROWS, PARTITION_STALLED, FALLING_BEHIND, EVENT_TIME_STALLED),
  WAITING_RECORDS(
      INPUT_WITHOUT_OUTPUT,
      ABORTS_WHILE_LAG_GROWS,
      PARTITION_STALLED,
      FALLING_BEHIND,
      EVENT_TIME_STALLED),
  STOPPED_WORKERS(
      WORKERS_NOT_READY,
      INPUT_WITHOUT_OUTPUT,
      ABORTS_WHILE_LAG_GROWS,
      PARTITION_STALLED,
      FALLING_BEHIND,
      EVENT_TIME_STALLED),
  REFUSED_WRITES(
      WORKERS_NOT_READY,
      INPUT_WITHOUT_OUTPUT,
      PARTITION_STALLED,
      FALLING_BEHIND,
      EVENT_TIME_STALLED),
  RESTARTS(WORKERS_NOT_READY, ABORTS_WHILE_LAG_GROWS);

  private final Set<SymptomType> symptoms;

  ProblemEffect(SymptomType... symptoms) {
    this.symptoms = Set.of(symptoms);
  }

  boolean includes(SymptomType symptom) {
    return symptoms.contains(symptom);
  }
}
