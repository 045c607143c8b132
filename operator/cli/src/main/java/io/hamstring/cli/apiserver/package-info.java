/**
 * A small Kubernetes API server that runs in this process, so that the operator can run without a
 * cluster. It does what the operator, the local kubelet and kubectl need. fabric8's mock server
 * lacks server-side apply and garbage collection. Unlike a real API server, this one:
 *
 * <ul>
 *   <li>validates only custom resources, and adds few default values;
 *   <li>allows everything; its URL contains a secret;
 *   <li>asks no admission webhook; the local run can change pipelines before they are stored;
 *   <li>replaces lists in a server-side apply;
 *   <li>accepts JSON and YAML, but not the protobuf that {@code kubectl create} and Helm send;
 *   <li>has only a garbage collector; the local kubelet runs the pods of Deployments, without
 *       ReplicaSets.
 * </ul>
 *
 * <p>{@code LocalApiServerContractTest} and {@code RealApiServerContractTest} run the same tests
 * with it and with kube-apiserver. Add a test there when you find a difference.
 */
package io.hamstring.cli.apiserver;
