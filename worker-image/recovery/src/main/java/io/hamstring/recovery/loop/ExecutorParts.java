package io.hamstring.recovery.loop;

import io.hamstring.recovery.commit.TransactionBuilder;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.LoopMetrics;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.poison.BatchResultHandler;

/** What both kinds of {@link StageExecutor} work with. */
record ExecutorParts(
    StageCaller caller,
    LoopContext context,
    AssignedPartitions partitions,
    TransactionBuilder transactions,
    LoopMetrics metrics,
    BatchResultHandler results,
    ProcessorOutage outage,
    RateLimit rateLimit) {}
