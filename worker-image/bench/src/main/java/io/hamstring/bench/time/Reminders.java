package io.hamstring.bench.time;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.Timer;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.Timers;
import io.hamstring.support.Json;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Sets one timer per key for the time in the record's {@code due} field, and writes the key when
 * the timer fires. {@code timers.py} contains the same job in Python.
 */
public final class Reminders implements TimerProcessor {

  private static final String NAME = "due";
  private static final int SMALLEST_KEY = 1_000_000_000;

  /** A source record. Its key has ten bytes. */
  static ProducerRecord<byte[], byte[]> record(String topic, int number, long time, long due) {
    var value = "{\"key\":" + (SMALLEST_KEY + number) + ",\"at\":" + time + ",\"due\":" + due + "}";
    return new ProducerRecord<>(topic, value.getBytes(US_ASCII));
  }

  /** The number of the record that set the timer with this key. */
  static int numberIn(byte[] key) {
    return Integer.parseInt(new String(key, US_ASCII)) - SMALLEST_KEY;
  }

  @Override
  public void process(InputRecord record, StateStore store, Timers timers, RecordOutput output) {
    timers.set(record.key(), NAME, Json.line(record.value()).orElseThrow().get(NAME).asLong());
  }

  @Override
  public void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) {
    output.send(timer.key(), NAME);
  }
}
