package io.hamstring.bench;

import static java.util.function.Predicate.not;

import io.hamstring.bench.candidate.LibraryCandidate;
import io.hamstring.bench.candidate.OtherBuild;
import io.hamstring.bench.candidate.PythonSidecar;
import io.hamstring.bench.measure.Throughput;
import java.util.List;
import java.util.stream.Stream;

/**
 * The throughput of all candidates in one workload.
 *
 * @param size of an input value in bytes
 * @param rounds the results of each round, in the order of the runs
 */
record WorkloadResult(Workload workload, int size, List<List<Throughput>> rounds) {

  Rounds<Throughput> statistics() {
    return new Rounds<>(rounds, Throughput::candidate);
  }

  /** The candidate that is compared with the others. */
  String ours() {
    return Stream.of(
            LibraryCandidate.PARALLEL,
            LibraryCandidate.DEFAULT,
            LibraryCandidate.CORE,
            LibraryCandidate.MALFORMED,
            PythonSidecar.NAME,
            PythonSidecar.FEW_KEYS)
        .filter(statistics().candidates()::contains)
        .findFirst()
        .or(
            () ->
                statistics().candidates().stream().filter(not(OtherBuild.NAME::equals)).findFirst())
        .orElse(LibraryCandidate.DEFAULT);
  }

  /** The throughput of {@link #ours} divided by that of another candidate. */
  double ratio(String other) {
    return statistics().ratio(ours(), other, Throughput::recordsPerSecond).median();
  }
}
