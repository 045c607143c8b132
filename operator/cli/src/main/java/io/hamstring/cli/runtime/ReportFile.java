package io.hamstring.cli.runtime;

import io.hamstring.cli.audit.AuditReport;
import io.hamstring.cli.view.RunPage;
import io.hamstring.contract.PrintableText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The {@code report.html} of a run. It outlives the cluster, so that it can show a failure at any
 * point of the run. Not thread-safe.
 */
final class ReportFile {

  private final RunPage page = new RunPage();
  private final Path path;
  private final PipelineFile file;
  private List<String> unprocessed = List.of("unknown, because the run has read no offsets");

  ReportFile(Path folder, PipelineFile file) {
    this.path = folder.resolve("report.html");
    this.file = file;
  }

  Path path() {
    return path;
  }

  /** The partition assignments and events that the next write will show. */
  RunPage page() {
    return page;
  }

  /** Sets the lines that list the unprocessed records if the run fails. */
  void setUnprocessed(List<String> lines) {
    unprocessed = lines;
  }

  void writeProgress() throws IOException {
    write(List.of());
  }

  /** Writes the audit's result, and returns the file's path. */
  Path writeResult(AuditReport report) throws IOException {
    report.failure().ifPresent(cause -> page.setFailure(cause, List.of()));
    write(report.lines());
    return path;
  }

  /** Writes the cause of a failure. If that fails too, {@code terminal} receives the reason. */
  void writeFailure(String cause, Consumer<String> terminal) {
    page.setFailure(PrintableText.ofLines(String.valueOf(cause)), unprocessed);
    try {
      write(List.of());
    } catch (IOException e) {
      terminal.accept("cannot write " + path.getFileName() + ": " + e.getMessage());
    }
  }

  private void write(List<String> result) throws IOException {
    page.write(path, "Pipeline " + file.name(), file.stagesWithMonitoring(), result);
  }
}
