package io.hamstring.operator.symptom;

/** What the operator must see before it ends a problem that its rule no longer finds. */
enum EndEvidence {
  /** Nothing more: the rule says when it cannot tell, or it counts in a window that expires. */
  RULE,
  /** The workers are at work, because only then do they notice the problem. */
  AT_WORK,
  /** No worker is cut off from Kafka. */
  WRITES_SUCCEED,
  /** A worker stays alive, or the stage has caught up although its workers keep dying. */
  LASTING_PROGRESS,
  KAFKA_REACHED,
  LAG_KNOWN,
  /** Each member is a worker, or the operator has watched the group for long enough. */
  MEMBERS_KNOWN,
  /** The operator has watched for long enough, and knows the age of each open transaction. */
  TRANSACTIONS_KNOWN
}
