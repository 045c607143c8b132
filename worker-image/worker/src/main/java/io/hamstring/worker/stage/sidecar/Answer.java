package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.RecordHeader;
import java.time.Duration;
import java.util.List;

/**
 * A parsed sidecar response that has not been validated against its request yet.
 *
 * @param requestId null if the response has none
 * @param stop null if the response covers all records
 */
record Answer(
    String requestId,
    List<Output> outputs,
    List<NoOutput> drops,
    List<NoOutput> rejections,
    List<StateChange> states,
    List<TimerChange> timers,
    Stop stop) {

  /** The value of a numeric field that the sidecar has not set. */
  static final long UNSET = -1;

  /**
   * A record to write.
   *
   * @param topic null if the output specifies no topic
   * @param omitsKey whether both forms of the key are absent, as opposed to explicitly null
   * @param omitsValue the same for the value
   * @param headersWithoutValue the names of the headers that omit both forms of their value
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Output(
      String topic,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers,
      List<String> sources,
      long timestamp,
      long partition,
      boolean omitsKey,
      boolean omitsValue,
      List<String> headersWithoutValue) {}

  /**
   * The first record for which the answer has no result.
   *
   * @param failure why that record failed; null if the sidecar did not attempt it
   */
  record Stop(String id, Exception failure) {}

  /**
   * A dropped record with its rule, or a rejected one with its reason and perhaps its exception.
   */
  record NoOutput(String id, String why, Exception cause) {}

  /**
   * The next state of a record's key.
   *
   * @param value null deletes the state
   * @param timeToLive null if the state does not expire
   */
  @SuppressWarnings("ArrayRecordComponent")
  record StateChange(String id, byte[] value, Duration timeToLive) {}

  /**
   * A timer for the key of the record or timer with this ID.
   *
   * @param timestamp null cancels the timer
   */
  record TimerChange(String id, String name, Long timestamp) {}
}
