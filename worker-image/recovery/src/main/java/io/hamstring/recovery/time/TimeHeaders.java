package io.hamstring.recovery.time;

import io.hamstring.contract.records.TimeHeader;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.internal.TimerRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the time header of the records in the output topics whose readers follow the stage. A
 * record that would be too large with the header is written without it, which only delays time
 * until the next header and changes the record's place among equal timestamps.
 */
final class TimeHeaders {

  /** More than the producer adds to a record for its lengths and for the batch. */
  private static final int RECORD_OVERHEAD = 128;

  /** The most that the producer adds to a header for its lengths. */
  private static final int HEADER_OVERHEAD = 10;

  /** More than a time header and a late record's header use together. */
  private static final int ADDED_HEADERS = 1_024;

  private final Map<String, TimeHeader> byTopic = new HashMap<>();
  private final long maxRequestBytes;

  TimeHeaders(List<String> timedOutputs, long maxRequestBytes) {
    this.maxRequestBytes = maxRequestBytes;
    timedOutputs.forEach(topic -> byTopic.put(topic, new TimeHeader(topic)));
  }

  boolean isTimed(OutputRecord output) {
    return byTopic.containsKey(output.topic());
  }

  /**
   * Returns a timed output with this time. Its origin continues that of its first source.
   *
   * @param trusted the reader of the input topic's headers, or null if they are not trusted
   */
  OutputRecord stamp(OutputRecord output, long time, TimeHeader trusted) {
    var source = output.source();
    var copied = trusted == null ? null : source.header(TimeHeader.NAME);
    var origin =
        copied != null && trusted.isValid(copied) ? TimeHeader.originIn(copied) : originOf(source);
    return withHeader(output, time, TimeHeader.extend(origin, output.ordinal()));
  }

  /**
   * Returns the outputs of a {@code sort} stage, each with its own timestamp as the time. A late
   * record without room for its original timestamp loses that header, so that it does not block its
   * partition.
   */
  List<OutputRecord> stampSorted(List<OutputRecord> outputs) {
    var stamped = new ArrayList<OutputRecord>(outputs.size());
    for (var output : outputs) {
      OutputRecord next;
      if (isTimed(output)) {
        var origin = TimeHeader.originIn(output.source().header(TimeHeader.NAME));
        next =
            withHeader(
                output, output.timestamp(), origin == null ? originOf(output.source()) : origin);
      } else {
        next = omitIfTooLarge(TimeHeader.NAME, output);
      }
      stamped.add(omitIfTooLarge(TimeHeader.LATE_NAME, next));
    }
    return stamped;
  }

  /** Returns the outputs of an input that has no part in the stage's time, such as dead letters. */
  List<OutputRecord> stampWithoutTime(List<OutputRecord> outputs) {
    return outputs.stream()
        .map(output -> isTimed(output) ? stamp(output, TimeHeader.NO_TIME, null) : output)
        .toList();
  }

  private static byte[] originOf(InputRecord record) {
    if (record instanceof TimerRecord timer) {
      return TimeHeader.timerOrigin(timer.key(), timer.name());
    }
    var partition = record.partition();
    return TimeHeader.origin(partition.topic(), partition.number(), record.offset());
  }

  private OutputRecord withHeader(OutputRecord output, long time, byte[] origin) {
    var headers = new ArrayList<RecordHeader>(output.headers().size() + 1);
    for (var header : output.headers()) {
      if (!header.name().equals(TimeHeader.NAME)) {
        headers.add(header);
      }
    }
    var value = byTopic.get(output.topic()).value(Math.max(TimeHeader.NO_TIME, time), origin);
    headers.add(new RecordHeader(TimeHeader.NAME, value));
    return omitIfTooLarge(TimeHeader.NAME, output.withHeaders(headers));
  }

  /** Whether the record is so large that its writer may have omitted the time header. */
  boolean lacksRoom(InputRecord record) {
    return !fits((long) record.size() + ADDED_HEADERS, record.headers().size());
  }

  private boolean fits(long bytes, int headers) {
    return bytes + RECORD_OVERHEAD + (long) HEADER_OVERHEAD * headers <= maxRequestBytes;
  }

  private OutputRecord omitIfTooLarge(String name, OutputRecord output) {
    var headers = output.headers();
    return fits(output.size(), headers.size())
        ? output
        : output.withHeaders(headers.stream().filter(one -> !one.name().equals(name)).toList());
  }
}
