package io.hamstring.dns.inspector;

import io.hamstring.dns.format.LogLineBatch;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import java.util.Objects;

/** The inspector stage that forwards only batches with unusual timing. */
record TimeSeriesInspectorProcessor(TimeSeriesInspector inspector, InspectorProcessor forwarder)
    implements LogLineBatch.StatefulProcessor {

  @Override
  public void process(
      InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
      throws MalformedBatchException {
    var byClient = document.linesByClient();
    var subnet = Objects.requireNonNullElse(record.keyText(), "");
    if (inspector.inspect(subnet, document, store) || byClient.isEmpty()) {
      forwarder.forward(record, document, byClient, result);
    } else {
      result.withoutOutput(record, RecordOutcome.FILTERED, "not suspicious");
    }
  }

  @Override
  public int lookBack() {
    return TimeSeriesInspector.MAX_SUBNETS;
  }
}
