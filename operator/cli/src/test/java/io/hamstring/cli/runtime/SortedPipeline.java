package io.hamstring.cli.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The pipeline of the manual's page on event time, whose sort has a lateness of 30 seconds. */
final class SortedPipeline {

  private SortedPipeline() {}

  static String text() throws IOException {
    var page = Files.readString(Path.of("../docs/event-time.md"));
    return page.split("```yaml\n", 2)[1].split("```", 2)[0];
  }

  /** Writes the pipeline with further entries of {@code spec.stages}. */
  static Path write(Path folder, String moreStages) throws IOException {
    return Files.writeString(folder.resolve("pipeline.yaml"), text() + moreStages.indent(4));
  }
}
