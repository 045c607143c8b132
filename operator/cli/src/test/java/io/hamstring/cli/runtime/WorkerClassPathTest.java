package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerClassPathTest {

  @Test
  void onlyTheJarsOfAwsFollowThoseOfTheStage() throws IOException {
    var stage = Path.of("stage.jar");
    var worker = Installation.current().workerClassPath();

    var ordered = WorkerClassPath.of(worker, List.of(stage));

    assertThat(ordered).containsAll(worker);
    assertThat(ordered.subList(ordered.indexOf(stage) + 1, ordered.size()))
        .isNotEmpty()
        .isEqualTo(
            worker.stream().filter(jar -> jar.toString().contains("/software/amazon/")).toList());
  }
}
