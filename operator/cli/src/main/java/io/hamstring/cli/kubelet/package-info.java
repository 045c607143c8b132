/**
 * Runs Deployments as local processes, without a container runtime.
 *
 * <p>A process has no file system of its own, so paths below mounts in its environment and
 * arguments are replaced by local folders. It has no network of its own either, so each pod gets
 * its own loopback address, or where there is only one, its own port.
 */
package io.hamstring.cli.kubelet;
