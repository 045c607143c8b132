package io.hamstring.formats;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Encodes the outputs of a stage's timers. A timer that was set with a record's original key can
 * read and forward that key in the same way as the record.
 */
record TimerFormats(DueProcessor stage, InputDecoder decoder, Callable<OutputEncoder> encoders)
    implements DueProcessor {

  @Override
  public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) throws Exception {
    var encoder = encoders.call();
    var decoded = new IdentityHashMap<InputRecord, InputRecord>();
    try {
      var result =
          stage.processDue(
              call.withKeyDecoder(timer -> decode(timer, decoded).decodedKey()), state);
      var outputs = new ArrayList<OutputRecord>(result.outputs().size());
      for (var output : result.outputs()) {
        var source =
            encoder.convertsKeyOfSource(output)
                ? decode(output.source(), decoded)
                : decoded.get(output.source());
        outputs.add(source == null ? output : withSource(output, source));
      }
      return encoder.encode(new Result<>(outputs, List.of(), List.of(), result.state()));
    } catch (UndecidedFailureException failure) {
      // Timer.keyText() cannot throw the checked exception for a registry outage itself.
      throw failure.getCause() instanceof ProcessorUnavailableException outage ? outage : failure;
    }
  }

  /** Decodes the timer's key once, if it is in the registry's format. */
  private InputRecord decode(InputRecord timer, Map<InputRecord, InputRecord> decoded) {
    if (!WireFormat.hasHeader(timer.key())) {
      return new DecodedRecord(timer, timer.key(), null, null, null, null);
    }
    try {
      if (!decoded.containsKey(timer)) {
        decoded.put(timer, decoder.decode(timer));
      }
      return decoded.get(timer);
    } catch (ProcessorUnavailableException outage) {
      throw new UndecidedFailureException(outage.getMessage(), outage);
    } catch (InterruptedException cancelled) {
      Thread.currentThread().interrupt();
      throw new UndecidedFailureException("decoding the timer's key was interrupted", cancelled);
    }
  }

  private static OutputRecord withSource(OutputRecord output, InputRecord source) {
    return new OutputRecord(
        output.topic(),
        output.key(),
        output.value(),
        output.headers(),
        source,
        null,
        output.ordinal(),
        output.lookBack(),
        output.timestamp(),
        output.partition());
  }

  @Override
  public boolean firesTimers() {
    return stage.firesTimers();
  }

  @Override
  public Duration lateness() {
    return stage.lateness();
  }

  @Override
  public long bufferedRecords(StateSnapshot state) {
    return stage.bufferedRecords(state);
  }

  @Override
  public void ignoreWallClock() {
    stage.ignoreWallClock();
  }
}
