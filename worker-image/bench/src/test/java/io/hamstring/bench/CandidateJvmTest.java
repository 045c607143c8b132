package io.hamstring.bench;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.bench.candidate.Candidate.CopyTask;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.support.WorkerJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CandidateJvmTest {

  @Test
  void invalidFlagFailsTheRunInsteadOfBlockingIt(@TempDir Path folder) throws IOException {
    var task = new CopyTask("127.0.0.1:1", "in", "out", "group", folder);
    var clients = new ClientSettings(Map.of(), Map.of());
    try (var jvm = new CandidateJvm(WorkerJvm.DEFAULT_POD.withOptions(List.of("-XX:Typo=1")))) {
      var candidate = jvm.candidate("other", LibraryCandidate.bulk(), Workload.BATCHES, clients);

      assertThatThrownBy(() -> candidate.start(task)).hasMessageContaining("its JVM has exited");
    }
  }
}
