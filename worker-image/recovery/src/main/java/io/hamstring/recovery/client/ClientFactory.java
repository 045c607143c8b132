package io.hamstring.recovery.client;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import java.util.List;
import java.util.Optional;

/** Creates the Kafka clients of one worker. */
public interface ClientFactory {

  /**
   * Removes an old group member with the same instance ID, then creates a consumer and subscribes
   * it. The consumer joins the group when it is polled.
   *
   * @throws KafkaCallException if the consumer cannot be created now
   */
  ConsumerClient openConsumer(RebalanceListener listener);

  /**
   * Creates a consumer that is not subscribed yet, for a standby worker.
   *
   * @throws KafkaCallException if the consumer cannot be created now
   */
  ConsumerClient prepareConsumer();

  /**
   * Creates a producer and initialises its transactions. This aborts any open transaction of an
   * earlier producer with the same transactional ID.
   *
   * @throws KafkaCallException if the producer cannot be initialised now
   */
  ProducerClient openProducer();

  /** Creates a reader for the changelogs of the stage, without connecting to Kafka. */
  ChangelogReader changelogReader();

  /**
   * Gives the worker new client IDs, which all clients use that are opened later.
   *
   * @return the new incarnation; empty if the worker has to keep its IDs
   */
  Optional<Incarnation> renewIncarnation();

  /** Lets the next consumer offer every partition assignor that it knows, not only its own. */
  void offerAllAssignors();

  /**
   * Whether a topic exists. Safe to call from any thread.
   *
   * @throws KafkaCallException if the brokers do not answer
   */
  boolean topicExists(String topic);

  /** What slows or prevents the writing of records now. It does not ask the brokers. */
  List<WorkerProblem> writeProblems();
}
