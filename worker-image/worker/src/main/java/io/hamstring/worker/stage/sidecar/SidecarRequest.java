package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.Destinations;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TraceHeaders;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The records or timers of one request to the sidecar, and what its answer makes of them. */
final class SidecarRequest {

  /** Rules appear in the audit topic and reasons become headers, so both are shortened. */
  private static final int RULE_LENGTH = 100;

  private static final int REASON_LENGTH = 1_000;

  private final String id;
  private final List<String> topics;
  private final Destinations destinations;
  private final StateStore store;
  private final RequestTimers timers;
  private final RequestBody body;

  /** By the ID of the record, in the order of the request. */
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  /** A record, and what the answer has said about it so far. */
  private static final class Entry {

    private final InputRecord record;
    private final int index;
    private boolean hasResult;
    private boolean isRejected;
    private Answer.StateChange stateChange;

    Entry(InputRecord record, int index) {
      this.record = record;
      this.index = index;
    }
  }

  /**
   * @param id unique in this process; the response must repeat it
   * @param store null if the stage has no state
   */
  SidecarRequest(
      String id,
      RequestBody body,
      List<String> outputTopics,
      Destinations destinations,
      StateStore store) {
    this.id = id;
    this.body = body;
    this.topics = outputTopics;
    this.destinations = destinations;
    this.store = store;
    this.timers = store == null ? null : new RequestTimers(store);
  }

  /**
   * Takes the first records that fit and precede all stored timers, and returns their number.
   *
   * @param mayRepeatKeys otherwise, with state, it ends before a key occurs again, because that
   *     record needs the state that the answer will set
   */
  int fill(List<? extends InputRecord> records, boolean mayRepeatKeys) {
    var storeKeys = new HashMap<ByteBuffer, byte[]>();
    for (var record : records) {
      if (timers != null && !entries.isEmpty() && timers.isDueBefore(record)) {
        break;
      }
      boolean hasState = store != null && record.key() != null;
      if (hasState) {
        // The sidecar knows a key by its content, which several schemas can encode differently.
        var content = record.decodedKey();
        var earlier =
            storeKeys.put(content == null ? null : ByteBuffer.wrap(content), record.key());
        if (earlier != null
            && !(mayRepeatKeys && content != null && Arrays.equals(earlier, record.key()))) {
          break;
        }
      }
      var recordId = record.id();
      if (!body.add(record, recordId, hasState ? store.getFor(record, record.key()) : null)) {
        break;
      }
      entries.put(recordId, new Entry(record, entries.size()));
    }
    return entries.size();
  }

  /**
   * Adds the outputs of an answer to {@code result} and changes the store. Both must be discarded
   * if this throws. Each record must be the source of an output, dropped or rejected, and only one
   * of these. Returns the number of records, which is smaller if the sidecar has stopped.
   */
  int apply(Answer answer, Result.Builder result) throws InvalidResponseException {
    if (!id.equals(answer.requestId())) {
      throw new InvalidResponseException(
          "requestId is %s, expected %s"
              .formatted(Objects.requireNonNullElse(answer.requestId(), "none"), id));
    }
    if (answer.stop() != null) {
      endBefore(answer.stop());
    }
    for (var output : answer.outputs()) {
      addOutput(output, result);
    }
    for (var drop : answer.drops()) {
      var record = withoutOutput(drop.id()).record;
      if (!(record instanceof Timer)) {
        result.withoutOutput(record, RecordOutcome.FILTERED, truncate(drop.why(), RULE_LENGTH));
      }
    }
    for (var rejection : answer.rejections()) {
      var entry = withoutOutput(rejection.id());
      if (entry.record instanceof Timer) {
        throw new InvalidResponseException(
            "a timer cannot be rejected; list it under drops to discard it: "
                + shortReason(rejection.why()));
      }
      entry.isRejected = true;
      result.reject(entry.record, shortReason(rejection.why()), rejection.cause());
    }
    for (var entry : entries.values()) {
      if (!entry.hasResult) {
        throw new InvalidResponseException(
            "record %s is missing; list it under drops if it has no output"
                .formatted(entry.record.id()));
      }
    }
    if (store != null) {
      changeStates(answer.states(), answer.timers());
    }
    return entries.size();
  }

  /** The source records of an output that {@link #apply} has accepted. */
  Stream<InputRecord> sourcesOf(Answer.Output output) {
    return output.sources().stream().map(recordId -> entries.get(recordId).record);
  }

  private void endBefore(Answer.Stop stop) throws InvalidResponseException {
    int end = entry(stop.id()).index;
    entries.values().removeIf(entry -> entry.index >= end);
    if (entries.isEmpty() && stop.failure() == null) {
      throw new InvalidResponseException("it stops before the first record without a cause");
    }
  }

  private void addOutput(Answer.Output output, Result.Builder result)
      throws InvalidResponseException {
    if (output.sources().size() == 1) {
      var source = source(output.sources().get(0));
      var headers = TraceHeaders.passOn(source, output.headers());
      result.output(topic(output), output.key(), output.value(), headers, source);
    } else if (entry(output.sources().get(0)).record instanceof Timer) {
      throw new InvalidResponseException("an output of a timer has more than one source");
    } else {
      var sources = new TreeMap<Long, InputRecord>();
      for (var recordId : output.sources()) {
        var source = source(recordId);
        sources.put(source.offset(), source);
      }
      result.output(
          topic(output),
          output.key(),
          output.value(),
          TraceHeaders.passOn(sources.firstEntry().getValue(), output.headers()),
          List.copyOf(sources.values()),
          OutputRecord.NO_LOOK_BACK);
    }
    if (output.timestamp() != Answer.UNSET) {
      result.timestamp(output.timestamp());
    }
    if (output.partition() != Answer.UNSET) {
      result.partition((int) Math.min(output.partition(), Integer.MAX_VALUE));
    }
  }

  private String topic(Answer.Output output) throws InvalidResponseException {
    var topic = output.topic();
    if (topic == null && topics.size() == 1) {
      return topics.get(0);
    }
    return Optional.ofNullable(topic)
        .flatMap(destinations::topicOf)
        .orElseThrow(
            () ->
                new InvalidResponseException(
                    (topic == null
                            ? "an output has no topic"
                            : "an output has the unknown topic " + topic)
                        + "; use one of "
                        + destinations.names()));
  }

  /** As in a Java stage, a rejected record leaves no trace in the store. */
  private void changeStates(List<Answer.StateChange> changes, List<Answer.TimerChange> timerChanges)
      throws InvalidResponseException {
    for (var change : changes) {
      var entry = entry(change.id());
      if (entry.stateChange != null) {
        throw new InvalidResponseException("record " + change.id() + " has more than one state");
      }
      entry.stateChange = change;
    }
    for (var change : timerChanges) {
      timers.add(entry(change.id()).record, change);
    }
    for (var entry : entries.values()) {
      timers.begin(entry.record);
      if (!entry.isRejected) {
        store.advanceTo(entry.record);
        changeState(entry.record.key(), entry.stateChange);
        timers.applyChangesOf(entry.record);
      }
    }
  }

  private void changeState(byte[] key, Answer.StateChange change) throws InvalidResponseException {
    if (change == null) {
      return;
    }
    if (key == null) {
      throw new InvalidResponseException(
          "record %s has no key, so it can have no state; reject it, or give it a key in an earlier stage"
              .formatted(change.id()));
    }
    if (change.timeToLive() == null) {
      store.put(key, change.value());
    } else {
      store.put(key, change.value(), change.timeToLive());
    }
  }

  private Entry entry(String recordId) throws InvalidResponseException {
    var entry = entries.get(recordId);
    if (entry == null) {
      throw new InvalidResponseException(
          "record " + recordId + " is not part of the request, or not before its stop");
    }
    return entry;
  }

  private InputRecord source(String recordId) throws InvalidResponseException {
    var entry = entry(recordId);
    entry.hasResult = true;
    return entry.record;
  }

  private Entry withoutOutput(String recordId) throws InvalidResponseException {
    var entry = entry(recordId);
    if (entry.hasResult) {
      throw new InvalidResponseException("record " + recordId + " has more than one result");
    }
    entry.hasResult = true;
    return entry;
  }

  static String shortReason(String reason) {
    return truncate(reason, REASON_LENGTH);
  }

  private static String truncate(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length);
  }
}
