package io.hamstring.operator.symptom;

/**
 * The evidence that the operator requires before it clears a problem that its rule no longer
 * detects.
 */
enum EndEvidence {
  /**
   * No further evidence, because the rule reports when it cannot decide, or counts within a window
   * that expires.
   */
  RULE,
  /**
   * The workers are group members and are not failing, because only then can they notice the
   * problem.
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
  /** The operator has watched for long enough, and knows the age of each open transaction. */
  TRANSACTIONS_KNOWN
}
