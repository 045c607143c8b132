package io.hamstring.operator.controller;

import io.hamstring.operator.autoscaler.runtime.PipelineScaler;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.stage.runtime.PipelineApplier;
import io.hamstring.operator.stage.runtime.PipelinePlanner;
import io.hamstring.operator.statuspage.TakeoverHistory;

/**
 * The per-pipeline components. Their in-memory state is discarded with the pipeline's supervisor.
 */
record PipelineParts(
    RunningStages runningStages,
    ContinuityCheck continuity,
    PipelineScaler scaler,
    PipelinePlanner planner,
    PipelineApplier applier,
    PipelineReplays replays,
    TakeoverHistory takeovers) {}
