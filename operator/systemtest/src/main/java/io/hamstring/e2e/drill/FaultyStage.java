package io.hamstring.e2e.drill;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A test stage that copies records. It rejects records that match the regular expression in the
 * {@code rejected} setting, and delays records that match the {@code slow} setting by {@code
 * slowMillis}. Records that match the {@code failing} setting get HTTP 500 from a service, unless
 * they are rejected. The stage runs in the worker's image, so it uses only the stage API.
 */
public final class FaultyStage implements RecordProcessor {

  private static final int DEFAULT_SLOW_MILLIS = 300;

  private Predicate<String> isRejected;
  private Predicate<String> isFailing;
  private Predicate<String> isSlow;
  private long slowMillis;

  @Override
  public void init(StageContext context) {
    isRejected = matcherOf(context, "rejected");
    isFailing = matcherOf(context, "failing");
    isSlow = matcherOf(context, "slow");
    slowMillis =
        context.config().get("slowMillis") instanceof Number millis
            ? millis.longValue()
            : DEFAULT_SLOW_MILLIS;
  }

  private static Predicate<String> matcherOf(StageContext context, String setting) {
    return context.config().get(setting) instanceof String pattern
        ? Pattern.compile(pattern).asPredicate()
        : _ -> false;
  }

  @Override
  public void process(InputRecord record, RecordOutput output)
      throws InterruptedException, IOException {
    if (isSlow.test(record.text())) {
      Thread.sleep(slowMillis);
    }
    if (isRejected.test(record.text())) {
      output.reject("the record is bad");
    } else if (isFailing.test(record.text())) {
      throw new IOException("Server returned HTTP response code: 500");
    } else {
      output.send(record.key(), record.value());
    }
  }
}
