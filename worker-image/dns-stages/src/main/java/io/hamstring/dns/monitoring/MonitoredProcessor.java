package io.hamstring.dns.monitoring;

import io.hamstring.contract.StageType;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.WritableMonitoringTopics;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Adds rows for HAMSTRING's monitoring tables to the outputs of a stage. They are committed in the
 * same transaction as the stage's own outputs.
 *
 * @param instance the stage's name in the monitoring tables
 */
public record MonitoredProcessor<S>(
    StageProcessor<S> stage,
    StageType type,
    String instance,
    WritableMonitoringTopics monitoringTopics,
    Clock clock)
    implements StageProcessor<S> {

  @Override
  public Result<S> process(Batch batch, S state) throws Exception {
    var result = stage.process(batch, state);
    var rows =
        new MonitoringRowGenerator(monitoringTopics, type, instance, clock.millis(), batch, result);
    var outputs = new ArrayList<>(result.outputs());
    try {
      outputs.addAll(rows.create());
    } catch (MalformedBatchException | RuntimeException failure) {
      // A failure of the monitoring must not stop the stage.
      monitoringTopics.warnOnce("cannot create the monitoring rows of a batch: " + failure);
      return result;
    }
    if (rows.droppedRows() > 0) {
      monitoringTopics.warnOnce(
          rows.droppedRows()
              + " monitoring rows were dropped because the per-batch limit on row count or"
              + " size was exceeded");
    }
    return new Result<>(
        outputs, result.recordsWithoutOutput(), result.rejectedRecords(), result.state());
  }

  @Override
  public S initialState() {
    return stage.initialState();
  }

  @Override
  public int lookBack() {
    return stage.lookBack();
  }

  @Override
  public boolean writesOutsideKafka() {
    return stage.writesOutsideKafka();
  }

  @Override
  public boolean isNonBlocking() {
    return stage.isNonBlocking();
  }

  @Override
  public Optional<Integer> batchSize() {
    return stage.batchSize();
  }

  @Override
  public Optional<Duration> batchTimeout() {
    return stage.batchTimeout();
  }

  @Override
  public Optional<String> unreadyReason() {
    return stage.unreadyReason();
  }

  @Override
  public void prepare() throws ProcessorUnavailableException, InterruptedException {
    stage.prepare();
  }

  @Override
  public void close() {
    stage.close();
  }
}
