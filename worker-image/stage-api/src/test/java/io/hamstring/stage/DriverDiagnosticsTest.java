package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.time.LocalDate;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DriverDiagnosticsTest {

  private final Logger logger = Logger.getLogger(StageTestDriver.class.getName());
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final StreamHandler handler = new StreamHandler(log, new SimpleFormatter());

  @BeforeEach
  void captureLog() {
    logger.addHandler(handler);
  }

  @AfterEach
  void releaseLog() {
    logger.removeHandler(handler);
  }

  private String logged() {
    handler.flush();
    return log.toString(UTF_8);
  }

  @Test
  void anUnexpectedExceptionIsPrintedOncePerOrigin() throws Exception {
    var driver =
        StageTestDriver.of((record, output) -> Math.floorDiv(1, Integer.parseInt(record.text())));

    assertThat(driver.process("a", "1", "b", "0", "c").rejectedRecords()).hasSize(4);
    assertThat(driver.input("other").process("d").rejectedRecords()).hasSize(1);

    assertThat(logged())
        .containsOnlyOnce("NumberFormatException: ")
        .containsOnlyOnce("ArithmeticException")
        .contains("input-0-0", "DriverDiagnosticsTest.java:");
  }

  @Test
  void anExceptionFromDeepInALibraryTakesAFewLines() throws Exception {
    var driver =
        StageTestDriver.of(
            (record, output) -> {
              try {
                LocalDate.parse(record.text());
              } catch (RuntimeException malformed) {
                throw new IllegalStateException("no date", malformed);
              }
            });
    assertThat(driver.process("x").rejectedRecords()).hasSize(1);
    assertThat(logged().lines()).hasSizeLessThan(10);
    assertThat(logged())
        .contains("no date", "DateTimeParseException", "DriverDiagnosticsTest.java:");
  }

  @Test
  void anIntentionalRejectionPrintsNothing() throws Exception {
    var driver =
        StageTestDriver.of(
            (record, output) -> {
              throw new RecordRejectedException("invalid");
            });

    assertThat(driver.process("a").rejectedRecords()).hasSize(1);
    assertThat(logged()).isEmpty();
  }

  @Test
  void aNondeterministicResultMentionsClocksAndTheOptOut() {
    var driver =
        StageTestDriver.of(
            (record, output) ->
                output.send(record.key(), UUID.randomUUID().toString().getBytes(UTF_8)));

    assertThatThrownBy(() -> driver.process("a"))
        .hasMessageContainingAll("clock", "withoutRepetition()");
  }
}
