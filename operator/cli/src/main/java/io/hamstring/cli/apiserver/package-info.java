/**
 * A small Kubernetes API server that runs in this process, so that the operator can run without a
 * cluster. It does what the operator, the local kubelet and kubectl need; {@code
 * operator/docs/architecture.md} says what it lacks.
 */
package io.hamstring.cli.apiserver;
