package io.hamstring.e2e.scenario;

import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Follows the instruction in each record: {@code poison} fails, {@code wait:<ms>} waits, and {@code
 * big:<bytes>} writes an output of that size. Other records are copied. With {@code stuck: true} in
 * the stage's config, no batch is ever completed. With {@code unavailable: <error>}, each batch is
 * postponed with this error, and with {@code failing: <error>} it fails. With {@code unready:
 * <error>}, the worker cannot join. With {@code cured: true}, {@code poison} is copied.
 */
public final class ScriptedProcessor implements StageProcessor<Void> {

  private StageContext context;

  @Override
  public void init(StageContext given) {
    context = given;
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    if (context.config().get("unready") instanceof String error) {
      throw new ProcessorUnavailableException(error, null);
    }
  }

  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    if (Boolean.TRUE.equals(context.config().get("stuck"))) {
      new CountDownLatch(1).await();
    }
    if (context.config().get("unavailable") instanceof String error) {
      throw new ProcessorUnavailableException(error, null);
    }
    if (context.config().get("failing") instanceof String error) {
      throw new IllegalStateException(error);
    }
    var result = new Result.Builder();
    for (var record : batch.records()) {
      var instruction = new String(record.value(), StandardCharsets.UTF_8).split(":", 2);
      var output = record.value();
      switch (instruction[0]) {
        case "poison" -> {
          if (!Boolean.TRUE.equals(context.config().get("cured"))) {
            throw new IllegalArgumentException("the record requests a failure");
          }
        }
        case "wait" -> sleep(Long.parseLong(instruction[1]));
        case "big" -> output = new byte[Integer.parseInt(instruction[1])];
        default -> {}
      }
      result.output(context.outputTopics().get(0), null, output, record);
    }
    return result.build();
  }

  private static void sleep(long millis) throws InterruptedException {
    new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
  }
}
