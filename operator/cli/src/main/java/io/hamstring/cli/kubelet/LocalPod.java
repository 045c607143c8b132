package io.hamstring.cli.kubelet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a pod on this machine.
 *
 * @param stage the stage of a worker; empty for other pods
 * @param address loopback address of the pod
 * @param pid process id of the first container; empty if it does not run
 * @param log log file of the first container
 */
public record LocalPod(
    String namespace, String name, String stage, String address, Optional<Long> pid, Path log) {

  /** Returns the log of each process that a container of this pod has had. */
  public List<Path> logsOf(String container) {
    return Stream.iterate(0, run -> run + 1)
        .map(run -> log.resolveSibling(PodFolder.logName(container, run)))
        .takeWhile(Files::exists)
        .toList();
  }
}
