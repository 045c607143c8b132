package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample with unpaid orders and five-minute totals, as its README describes. */
@Tag("nightly")
class TimerSampleRunTest {

  private static final Path SAMPLE = Path.of("../../samples/unpaid-orders").toAbsolutePath();

  @TempDir private Path directory;
  private Path pipeline;

  @BeforeEach
  void compileTheSample() throws IOException {
    pipeline = Files.copy(SAMPLE.resolve("pipeline.yaml"), directory.resolve("pipeline.yaml"));
    var sources = SAMPLE.resolve("src/main/java/org/example");
    String[] arguments = {
      "-proc:none",
      "-d",
      directory.resolve("classes").toString(),
      sources.resolve("UnpaidOrders.java").toString(),
      sources.resolve("ShopTotals.java").toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @Test
  void eachUnpaidOrderAndEachWindowIsReportedOnceDespiteAKill() throws IOException {
    var run = run("--kill=unpaid@1");

    assertThat(run.text())
        .contains("killed ", "no record is lost or duplicated")
        .doesNotContain("pending");
    assertThat(FinishedRun.values(pipeline, "unpaid-orders"))
        .containsExactlyInAnyOrder(unpaid("o-3"), unpaid("o-5"), unpaid("o-8"));
    assertThat(FinishedRun.values(pipeline, "shop-totals"))
        .containsExactlyInAnyOrder(
            total("10:00", 2, 2000),
            total("10:00", 2, 5490),
            total("10:05", 1, 2500),
            total("10:10", 1, 3000),
            total("10:20", 1, 150),
            total("10:40", 1, 7000));
  }

  @Test
  void timersAfterTheFinalTimeAreListed() throws IOException {
    var run = run("--advance=1m");

    assertThat(run.text())
        .contains("timer 'o-8' of key 'north' at 2026-03-01T11:11:00Z", "2 timers still pending");
    assertThat(FinishedRun.values(pipeline, "unpaid-orders"))
        .containsExactlyInAnyOrder(unpaid("o-3"), unpaid("o-5"));
    assertThat(directory.resolve("output/state/unpaid.jsonl"))
        .content()
        .containsOnlyOnce("\"timer\"")
        .contains("\"key\":\"north\",\"timer\":\"o-8\"");
  }

  private FinishedRun run(String option) {
    var run =
        FinishedRun.withClasses(
            directory.resolve("classes"),
            pipeline,
            "--input=orders=" + SAMPLE.resolve("orders.jsonl"),
            "--input=payments=" + SAMPLE.resolve("payments.jsonl"),
            option);
    assertThat(run.code()).as(run.text()).isZero();
    return run;
  }

  private static String unpaid(String order) {
    return "{\"orderId\":\"%s\"}".formatted(order);
  }

  private static String total(String from, int orders, int cents) {
    return "{\"from\":\"2026-03-01T%s:00Z\",\"orders\":%d,\"cents\":%d}"
        .formatted(from, orders, cents);
  }
}
