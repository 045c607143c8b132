package io.hamstring.recovery.loop;

import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.StageProcessor;
import java.util.Random;

/**
 * A stage without state that copies most records, and filters or rejects a few. One key is
 * frequent, and some records have none.
 */
final class CopyWorkload implements Workload {

  @Override
  public StageProcessor<?> processor() {
    return StageProcessor.of(
        (record, output) -> {
          if (record.text().endsWith("invalid")) {
            output.reject("invalid");
          } else if (!record.text().endsWith("filtered")) {
            output.send(SimulatedKafka.OUT, null, record.value());
          }
        });
  }

  @Override
  public String value(Random random, long offset) {
    var key = random.nextInt(5) == 0 ? "" : "key-" + Math.max(0, random.nextInt(8) - 2) + "=";
    int kind = random.nextInt(60);
    return key + (kind == 0 ? "invalid" : kind < 5 ? "filtered" : String.valueOf(offset));
  }

  @Override
  public String invalid(String value) {
    return value + "invalid";
  }

  @Override
  public boolean isStateless() {
    return true;
  }
}
