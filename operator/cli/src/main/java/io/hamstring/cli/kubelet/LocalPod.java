package io.hamstring.cli.kubelet;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A snapshot of a pod on this machine.
 *
 * @param stage the stage of a worker; empty for other pods
 * @param address loopback address of the pod
 * @param pid process id of the first container; empty if it does not run
 * @param log log file of the first container
 */
public record LocalPod(
    String namespace, String name, String stage, String address, Optional<Long> pid, Path log) {}
