package io.hamstring.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.measure.Latency;
import io.hamstring.bench.measure.Throughput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PoolMainTest {

  private static final Path MANUAL = Path.of("../../operator/docs/performance.md");

  @TempDir Path folder;

  private final StringWriter printed = new StringWriter();

  @Test
  void thePageGetsTheMedianAndTheRangeOfAllRuns() throws IOException {
    var page = Files.copy(MANUAL, folder.resolve("page.md"));

    var runs = new ArrayList<BenchmarkReport>();
    for (var run : List.of(run(172_400), run(128_000), run(150_049))) {
      runs.add(BenchmarkReport.readJson(run.resolve("report.json")));
    }

    Files.writeString(page, new PooledRuns(runs).writtenInto(Files.readString(page)));

    assertThat(Files.readString(page))
        .contains(
            "| Java: stateless byte transform | 150,000 (128,000 to 172,000) | 2.0 (2.0 to 2.0) |",
            "| Byte transform | Kafka Streams | 1.50 (1.28 to 1.72) |",
            "| `100ms` (default) | 58 (58 to 58) | 111 (111 to 111) | 10 (10 to 10) |",
            "| `10ms` | not measured |");
    assertThat(withoutFigures(page)).isEqualTo(withoutFigures(MANUAL));
  }

  @Test
  void aPageWithoutTheTablesStaysAsItIs() throws IOException {
    var page = Files.writeString(folder.resolve("page.md"), "notes");

    assertThat(pool(page, run(1))).isEqualTo(2);

    assertThat(printed.toString()).contains("add the line | Workload |");
    assertThat(page).hasContent("notes");
  }

  @Test
  void runsOfSomeWorkloadsEraseNoFigures() throws IOException {
    var page = Files.copy(MANUAL, folder.resolve("page.md"));

    assertThat(pool(page, run(120_000))).isEqualTo(2);

    assertThat(printed.toString()).contains("1.20 (1.20 to 1.20)", "lack some figures");
    assertThat(page).hasSameBinaryContentAs(MANUAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "null", "{\"size\": 1"})
  void aRunWithoutAReportIsNotLeftOut(String content) throws IOException {
    var page = Files.copy(MANUAL, folder.resolve("page.md"));
    Files.writeString(folder.resolve("report.json"), content);

    assertThat(pool(page, run(1), folder)).isEqualTo(2);

    assertThat(printed.toString()).contains(folder + " has no readable report.json");
    assertThat(page).hasSameBinaryContentAs(MANUAL);
  }

  private static List<String> withoutFigures(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> !line.matches("\\|---.*|.*(not measured|to [0-9.,]+\\)) \\|"))
        .toList();
  }

  private int pool(Path page, Path... runs) {
    var arguments =
        Stream.concat(Stream.of("pool", "--page=" + page), Stream.of(runs).map(Path::toString));
    var out = new PrintWriter(printed);
    return new CommandLine(new BenchmarkMain())
        .setOut(out)
        .setErr(out)
        .execute(arguments.toArray(String[]::new));
  }

  private Path run(double rate) throws IOException {
    var round =
        List.of(
            new Throughput("default", rate, 1, Double.NaN, 2, 1, 1, 10),
            new Throughput("streams1", 100_000, 1, 1, 3, 1, 1, 10));
    var own = Files.createTempDirectory(folder, "run");
    new BenchmarkReport(
            100,
            1,
            new ClientSettings(Map.of(), Map.of()),
            List.of(new WorkloadResult(Workload.TRANSFORM, 100, List.of(round))),
            List.of(List.of(new Latency("default", 2_000, 58, 111, 10))))
        .writeJson(own.resolve("report.json"));
    return own;
  }
}
