package io.hamstring.kafka.library;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.kafka.membership.InstanceFolder;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.kafka.metrics.LookupMeters;
import io.hamstring.kafka.metrics.LoopMeters;
import io.hamstring.kafka.metrics.RecoveryLogger;
import io.hamstring.kafka.metrics.ReportMeters;
import io.hamstring.kafka.runtime.LoopRun;
import io.hamstring.kafka.runtime.RestartableLoop;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Instant;

/**
 * Creates the processing loop for each start of a processor. The brokers see each start as a
 * restarted application.
 */
public record LibraryRuns(
    WorkerSettings settings,
    StageProcessor<?> processor,
    TableStores tables,
    InstanceFolder instance,
    MeterRegistry metrics,
    Runnable beforeJoin)
    implements RestartableLoop.Runs {

  @Override
  public LoopRun next() throws IOException {
    var restarts = RestartCounter.openAndIncrement(instance.path(), Instant.now());
    var incarnation =
        new Incarnation("library", "library", "library", instance.id(), restarts.current());
    var workerThreads = new WorkerThreads(settings.stage().maxCalls());
    var clients =
        new LibraryClientFactory(settings, incarnation, restarts, metrics, processor, beforeJoin)
            .creatingChangelogs();
    var loop =
        new ProcessingLoop(
            settings,
            incarnation,
            clients,
            clients.tableSources(tables),
            processor,
            workerThreads,
            new RecoveryLogger());
    loop.observe(new LoopMeters(metrics, loop.report()));
    LookupMeters.register(metrics, loop);
    var meters = new ReportMeters(metrics, loop.report());
    return new LoopRun(
        "hamstring-" + settings.stage().group(),
        loop,
        workerThreads,
        new LostDeliveriesLog().andThen(meters::update));
  }

  public void release() {
    try (instance) {
      processor.close();
    }
  }
}
