package io.hamstring.operator.fencing;

import io.hamstring.contract.names.Incarnation;

/**
 * A worker process that has answered the operator.
 *
 * @param podUid distinguishes its pod from a later one with the same name, whose restart numbers
 *     begin at 1 again
 */
public record ReachableWorker(String podUid, Incarnation incarnation) {}
