package io.hamstring.bench;

import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.support.WorkerJvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds another build of Hamstring, the baseline, to the implementations (candidates) that a
 * workload compares. The baseline runs its own version of the workload's first candidate.
 */
final class Baseline implements AutoCloseable {

  private final OtherBuild build;
  private final CandidateJvm ours;
  private final CandidateJvm theirs;

  Baseline(OtherBuild build) throws IOException {
    this.build = build;
    ours = new CandidateJvm(WorkerJvm.DEFAULT_POD);
    theirs = new CandidateJvm(build.libraryJvm());
  }

  /**
   * Returns {@code candidates} plus the baseline's version of the first candidate. If the first
   * candidate normally runs in this JVM, each of its two versions runs in a separate JVM instead.
   */
  List<Candidate> addTo(List<Candidate> candidates, Workload workload, ClientSettings clients)
      throws IOException {
    // Add no baseline to workloads whose input and checks depend on the candidate's name.
    if (candidates.isEmpty() || workload == Workload.MALFORMED || workload == Workload.KEYS) {
      return candidates;
    }
    var all = new ArrayList<>(candidates);
    var first = all.getFirst();
    if (first instanceof PythonSidecar python) {
      all.add(1, build.sidecar(python.stage()));
    } else if (first.runsInThisJvm()) {
      all.set(0, ours.candidate(first.name(), first, workload, clients));
      all.add(1, theirs.candidate(OtherBuild.NAME, first, workload, clients));
    }
    return all;
  }

  @Override
  public void close() {
    ours.close();
    theirs.close();
  }
}
