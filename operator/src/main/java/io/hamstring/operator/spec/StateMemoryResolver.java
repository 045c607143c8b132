package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.contract.ByteSizeFormat;
import io.hamstring.contract.settings.StateMemory;

/** Reads a stage's {@code stateMemoryPercent} and validates it against the pod's memory limit. */
final class StateMemoryResolver {

  /** The share of the container's memory limit that the worker image gives to the heap. */
  private static final double HEAP_SHARE = 0.66;

  private StateMemoryResolver() {}

  /** The state memory of one worker. Without a memory limit, the default limit is assumed. */
  static long bytesOf(PipelineStage stage) {
    long limit =
        stage
            .template()
            .memoryLimit()
            .orElse(ByteSizeFormat.parse(WorkerPodOverrides.DEFAULT_MEMORY));
    return (long) (limit * HEAP_SHARE * stage.settings().stage().stateMemory().percent() / 100);
  }

  static StateMemory resolve(StageSpec stage) {
    return stage.stateMemoryPercent == null
        ? StateMemory.DEFAULT
        : new StateMemory(stage.stateMemoryPercent);
  }

  /**
   * Checks the percentage against the memory limit in the spec. If the spec has no limit, a
   * LimitRange can still set one, so the worker also checks its heap.
   */
  static void validate(
      StageGraph.Node node, WorkerPodOverrides template, ProblemCollector problems) {
    var share = resolve(node.spec());
    if (!share.isRaised()) {
      return;
    }
    long limit = template.memoryLimit().orElse(Long.MAX_VALUE);
    if (limit < ByteSizeFormat.parse(StateMemory.MIN_CONTAINER_LIMIT)) {
      problems.add(
          node.path() + ".stateMemoryPercent",
          "is %d, but the worker's memory limit is only %dMi"
              .formatted(share.percent(), limit >> 20),
          "set template.resources.limits.memory to at least %s, or remove stateMemoryPercent"
              .formatted(StateMemory.MIN_CONTAINER_LIMIT));
    }
  }
}
