package io.hamstring.operator.resources;

import io.hamstring.operator.telemetry.WorkerPod;

/**
 * Receives every change of a worker's pod. Its methods must return quickly because they block the
 * informer.
 */
public interface WorkerPodListener {

  void onPodChanged(WorkerPod before, WorkerPod now);

  void onPodDeleted(WorkerPod last);
}
