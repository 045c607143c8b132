package io.hamstring.kafka.metrics;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.LookupReport.Table;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.function.ToDoubleFunction;

/** Publishes a loop's lookup tables as meters, which replace those of an earlier loop. */
public final class LookupMeters {

  private static final String PREFIX = "hamstring.worker.lookup.";

  private final MeterRegistry registry;
  private final ProcessingLoop loop;

  private LookupMeters(MeterRegistry registry, ProcessingLoop loop) {
    this.registry = registry;
    this.loop = loop;
  }

  /** Registers the meters of the loop's lookup tables. Does nothing for a stage without tables. */
  public static void register(MeterRegistry registry, ProcessingLoop loop) {
    var first = loop.report().extensions().lookup();
    if (first == null) {
      return;
    }
    var meters = new LookupMeters(registry, loop);
    var tags = LoopMeters.tagsOf(loop.report());
    meters.gauge(
        "limit.bytes",
        "Memory limit for the worker's lookup tables and state stores together",
        tags,
        LookupReport::limit);
    for (int i = 0; i < first.tables().size(); i++) {
      meters.registerTable(i, tags.and("table", first.tables().get(i).name()));
    }
  }

  private void registerTable(int index, Tags tags) {
    gauge("table.rows", "Rows in the lookup table", tags, of(index, Table::rows));
    gauge("table.bytes", "Bytes used by the lookup table", tags, of(index, Table::bytes));
    gauge(
        "table.loaded",
        "1 once the lookup table is loaded",
        tags,
        of(index, table -> table.loaded() ? 1 : 0));
    gauge(
        "table.waiting",
        "1 while the worker waits for the lookup table; see the worker report for the reason",
        tags,
        of(index, table -> table.waiting() == null ? 0 : 1));
    var keyless = of(index, Table::keylessRecords);
    FunctionCounter.builder(unused("table.keyless.records", tags), this, self -> self.read(keyless))
        .description(
            "Records in the lookup table's topic that were ignored because they have no key")
        .tags(tags)
        .register(registry);
  }

  private static ToDoubleFunction<LookupReport> of(int index, ToDoubleFunction<Table> value) {
    return report -> value.applyAsDouble(report.tables().get(index));
  }

  private void gauge(
      String name, String description, Tags tags, ToDoubleFunction<LookupReport> value) {
    Gauge.builder(unused(name, tags), this, self -> self.read(value))
        .strongReference(true)
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private double read(ToDoubleFunction<LookupReport> value) {
    return value.applyAsDouble(loop.report().extensions().lookup());
  }

  /**
   * Removes any existing meter with this name and these tags, and returns the full name for the new
   * meter.
   */
  private String unused(String name, Tags tags) {
    registry.find(PREFIX + name).tags(tags).meters().forEach(registry::remove);
    return PREFIX + name;
  }
}
