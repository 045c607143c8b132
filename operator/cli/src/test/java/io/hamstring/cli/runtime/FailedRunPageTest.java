package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets a run fail on a blocked partition, and opens its {@code report.html} in a real browser. */
@Tag("nightly")
class FailedRunPageTest {

  /** The stage sends each record, but has no output topic. */
  private static final String PIPELINE =
      """
      apiVersion: hamstring.io/v1alpha1
      kind: HamstringPipeline
      metadata: {name: shop}
      spec:
        kafka: {bootstrapServers: "kafka:9092", topics: {partitions: 1}}
        stages:
          - name: copy
            type: custom
            inputs: {topics: [orders]}
            processor: {className: org.example.SlowCopy}
            template:
              env:
                - {name: MILLIS, value: "0"}
                # The class path also has the logging of the tests.
                - {name: JAVA_TOOL_OPTIONS, value: -Dlogback.configurationFile=logback.xml}
      """;

  /** Shows a page, and then replaces itself with the texts that are visible without scrolling. */
  private static final String FRAME =
      """
      <iframe src="%s" width="800" height="600" onload="
        const isVisible = (element) => {
          const box = element.getBoundingClientRect();
          return box.height > 0 && box.bottom <= 600 && element.scrollWidth <= element.clientWidth;
        };
        const texts = [...this.contentDocument.body.children].filter(isVisible).map((one) => one.innerText);
        this.replaceWith(texts.join('\\n'));
      "></iframe>
      """;

  @TempDir private Path folder;

  @Test
  void theFirstScreenShowsTheCauseAndTheUnprocessedRecords() throws Exception {
    var browser = findBrowser();
    assumeTrue(browser.isPresent(), "Chromium is not installed");
    var pipeline = Files.writeString(folder.resolve("pipeline.yaml"), PIPELINE);
    var input = Files.write(folder.resolve("in"), List.of("1", "2", "3"));

    var run = FinishedRun.of(pipeline, "--input=" + input);

    assertThat(run.code()).as(run.text()).isEqualTo(ExitStatus.FAILED.code());
    var page = run.text().split("\npage +", 2)[1].lines().findFirst().orElseThrow();
    assertThat(firstScreen(browser.get(), Path.of(page)))
        .containsSubsequence(
            "The run failed",
            "no output topic",
            "Unprocessed records",
            "stage copy: up to 3 in orders-0, from offset 0");
  }

  private static Optional<Path> findBrowser() {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(path -> Stream.of(Path.of(path, "chromium"), Path.of(path, "google-chrome")))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private String firstScreen(Path browser, Path page) throws Exception {
    var frame = Files.writeString(folder.resolve("frame.html"), FRAME.formatted(page.toUri()));
    var screen = folder.resolve("screen.html");
    var process =
        new ProcessBuilder(
                browser.toString(),
                "--headless",
                // Chromium does not start as root with its sandbox.
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--allow-file-access-from-files",
                "--user-data-dir=" + folder.resolve("profile"),
                "--dump-dom",
                frame.toUri().toString())
            .redirectOutput(screen.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("the browser has exited").isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return Files.readString(screen);
  }
}
