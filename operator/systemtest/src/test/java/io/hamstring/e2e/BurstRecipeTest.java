package io.hamstring.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StatefulRecordProcessor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the manual's recipe for more than N events in a period on sorted payments, and compares its
 * flags with a model that sees all payments at once.
 */
class BurstRecipeTest {

  private static final int LIMIT = 5;
  private static final Duration WINDOW = Duration.ofMinutes(10);
  private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
  private static final int PAYMENTS = 900;
  private static final int MINUTES = 360;

  private static StatefulRecordProcessor recipe;

  private record Payment(String card, String value, Instant time) {}

  @BeforeAll
  static void compileRecipe(@TempDir Path folder) throws Exception {
    var page = Files.readString(Pages.MANUAL.resolve("state-recipes.md"));
    var section = page.substring(page.indexOf("## More than N events in a period"));
    recipe = (StatefulRecordProcessor) ExampleStages.compileFirst(section, "FlagBursts", folder);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void eachPaymentBeyondTheLimitIsFlaggedOnce(long seed) throws Exception {
    var random = new Random(seed);
    var payments = payments(random);
    var expected = model(payments);
    assertThat(expected).hasSizeBetween(PAYMENTS / 10, PAYMENTS * 9 / 10);

    assertThat(flags(payments, random)).containsExactlyElementsOf(expected);
  }

  @Test
  void rejectedLateRecordsCanLoseFlagsButNeverCauseFalseOnes() throws Exception {
    var random = new Random(6);
    var payments = payments(random);
    var expected = model(payments);

    var flags = flags(payments.stream().filter(_ -> random.nextInt(10) > 0).toList(), random);

    assertThat(flags).isNotEmpty().isSubsetOf(expected).hasSizeLessThan(expected.size());
  }

  /** Timestamps are whole minutes, so that ties and payments on a window's edge are frequent. */
  private static List<Payment> payments(Random random) {
    var cards = List.of("4", "41", "4/1", "42", "5");
    var payments = new ArrayList<Payment>();
    for (int number = 0; number < PAYMENTS; number++) {
      var time = START.plus(Duration.ofMinutes(random.nextInt(MINUTES)));
      payments.add(new Payment(cards.get(random.nextInt(cards.size())), "payment " + number, time));
    }
    payments.sort(Comparator.comparing(Payment::time));
    return payments;
  }

  private static List<Payment> model(List<Payment> payments) {
    return payments.stream().filter(payment -> countInWindow(payments, payment) > LIMIT).toList();
  }

  private static long countInWindow(List<Payment> payments, Payment last) {
    return payments.subList(0, payments.indexOf(last) + 1).stream()
        .filter(payment -> payment.card().equals(last.card()))
        .map(payment -> Duration.between(payment.time(), last.time()))
        .filter(age -> age.compareTo(WINDOW) < 0)
        .count();
  }

  /** Removes expired entries as early as a worker can, and restarts the stage at random. */
  private static List<Payment> flags(List<Payment> arrivals, Random random) throws Exception {
    var stage = StageTestDriver.withState(recipe);
    var flags = new ArrayList<Payment>();
    for (var payment : arrivals) {
      var result =
          stage.process(List.of(stage.record(payment.card(), payment.value(), payment.time())));
      assertThat(result.rejectedRecords()).isEmpty();
      for (var flag : result.outputs()) {
        var time = Instant.ofEpochMilli(flag.timestamp());
        flags.add(new Payment(new String(flag.key(), UTF_8), flag.text(), time));
      }
      stage.removeExpired();
      if (random.nextInt(100) == 0) {
        stage.restart();
      }
    }
    stage.advanceClock(WINDOW.plusMillis(1));
    stage.removeExpired();
    assertThat(stage.store().size()).as("entries that have not expired").isZero();
    return flags;
  }
}
