package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.RecordHeader;
import java.time.Duration;
import java.util.List;

/**
 * The content of a response. It has not been compared with its request yet.
 *
 * @param requestId null if it has none
 * @param stop null if it covers all records
 */
record Answer(
    String requestId,
    List<Output> outputs,
    List<NoOutput> drops,
    List<NoOutput> rejections,
    List<StateChange> states,
    Stop stop) {

  /** For a number that the sidecar has not set. */
  static final long UNSET = -1;

  /**
   * A record to write.
   *
   * @param topic null if it has none
   * @param omitsKey whether both forms of the key are absent, as opposed to explicitly null
   * @param omitsValue the same for the value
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
      boolean omitsValue) {}

  /**
   * The first record for which the answer has no result.
   *
   * @param failure how the call for that record has ended; null if it was not made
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
}
