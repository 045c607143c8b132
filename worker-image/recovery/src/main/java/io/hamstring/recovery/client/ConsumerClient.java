package io.hamstring.recovery.client;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A connected consumer. It is used by one thread, except for methods that say otherwise. Every call
 * has a time limit and throws {@link KafkaCallException} if it fails.
 */
public interface ConsumerClient {

  /**
   * Subscribes a prepared consumer. It joins its group when it is polled.
   *
   * @throws KafkaCallException if it cannot be subscribed; the caller must still close it
   */
  void subscribe(RebalanceListener listener);

  /**
   * Sends a request on each connection of a prepared consumer, so that the brokers do not close it
   * as idle, and refreshes the metadata.
   *
   * @throws KafkaCallException if no broker answers
   */
  void keepConnectionsOpen(Duration timeout);

  /**
   * Fetches records and takes part in the group protocol. It does not fail during an outage; it
   * returns nothing.
   *
   * @param timeout how long to wait for records
   */
  PollResult poll(Duration timeout);

  /**
   * Makes a waiting poll return at once, or the next poll if none is waiting. Safe to call from any
   * thread.
   */
  void wakeUp();

  /**
   * Searches for partitions of a member that was just removed from the group, without waiting for
   * the next heartbeat. A new member does this on its own.
   */
  void searchReleasedPartitions();

  /** Whether the search has found partitions that this member can get if it joins again. */
  boolean mustJoinAgain();

  /**
   * Leaves the group for a moment. The next polls return the partitions that this member had and
   * those that are free for it. Must not be called while a batch is running.
   */
  void joinAgain();

  /** The group membership after the latest poll. */
  GroupMembership membership();

  /**
   * How many offsets of a partition follow the consumer's position, as of the last fetch. Empty if
   * that is unknown. It does not wait for a broker and never throws.
   */
  OptionalLong lag(Partition partition);

  /**
   * An offset before which all records of a partition were written by the time of the last fetch.
   * Empty if that is unknown. It does not wait for a broker and never throws.
   */
  OptionalLong knownEnd(Partition partition);

  /** Whether the consumer may have switched to a recreated topic since its ID was last read. */
  boolean mayBeRecreated(String topic);

  /** Stops fetching from partitions; ignores those that are not assigned. */
  void pause(Set<Partition> partitions);

  /** Continues fetching; ignores partitions that are not assigned. */
  void resume(Set<Partition> partitions);

  /** Continues from another position and drops records that were already fetched. */
  void seek(Partition partition, Position position);

  /**
   * Asks the brokers from where partitions can be read. The committed offsets can come from a
   * former coordinator, so confirm them with {@link #committedOffsets}. Safe to call from any
   * thread.
   *
   * @param partitions empty to read only the topics
   * @throws KafkaCallException if the brokers do not answer
   */
  OffsetSnapshot readOffsets(Set<Partition> partitions, ReadLimits limits);

  /**
   * How long the latest {@link #readOffsets} took to succeed or fail, without the wait for slow
   * leaders. The timeout of the next read depends on it. Safe to call from any thread.
   */
  Duration lastReadTime();

  /**
   * Asks the coordinator that admitted this member for committed offsets. It waits for less than 60
   * ms, so repeat the call with the same partitions until there is a response.
   *
   * @return empty while there is no response or one of the offsets is unstable; otherwise a map
   *     without the partitions that have no offset
   */
  Optional<Map<Partition, CommittedOffset>> committedOffsets(Set<Partition> partitions);

  /**
   * The highest leader epoch that this consumer may have seen in a committed offset of a partition,
   * or -1. Until it is closed, the consumer ignores every leader with a lower epoch.
   */
  int highestEpochSeen(Partition partition);

  /**
   * Reads log ends from the current leaders, after comparing the leader epochs that the brokers
   * report. This opens new connections, so use it only when a log seems too short. Safe to call
   * from any thread.
   *
   * @return no entry for a partition that could not be verified; it never throws
   */
  Map<Partition, LogEnd> verifiedLogEnds(Set<Partition> partitions);

  /** The reader of event time that shares this consumer's connections. It sends nothing yet. */
  TimeReader timeReader();

  /**
   * How long ago a broker last answered this consumer. A poll does not fail during an outage, so
   * this is the only sign of one.
   */
  Duration timeSinceLastResponse();

  /** Why records do not arrive although brokers answer and polls succeed, if that is so. */
  Optional<WorkerProblem> problem();

  /** Leaves the group, even as a static member, and releases all resources. Never throws. */
  void close(Duration timeout);
}
