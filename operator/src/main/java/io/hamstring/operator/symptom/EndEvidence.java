package io.hamstring.operator.symptom;

/**
 * The evidence that the operator requires before it clears a problem that its rule no longer
 * detects.
 */
enum EndEvidence {
  /**
   * The problem clears as soon as its rule no longer detects it. This suits a rule that reports
   * when it lacks the data to decide. It also suits a rule that counts events in a time window,
   * where the problem expires on its own.
   */
  RULE,
  /**
   * The workers are group members and are not failing. A worker that is not processing records
   * could not notice that the problem persists.
   */
  AT_WORK,
  /** No worker is cut off from Kafka. */
  WRITES_SUCCEED,
  /**
   * At least one worker stays alive, or the stage has caught up although its workers keep crashing.
   */
  LASTING_PROGRESS,
  KAFKA_REACHED,
  LAG_KNOWN,
  /**
   * Every group member is a known worker, or the operator has observed the group for long enough.
   */
  MEMBERS_KNOWN,
  /**
   * The operator has observed the consumer group for long enough to detect the problem again, and
   * knows the age of each open transaction.
   */
  TRANSACTIONS_KNOWN
}
