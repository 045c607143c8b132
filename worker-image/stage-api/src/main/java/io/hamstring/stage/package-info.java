/**
 * The API for writing and testing a stage. Implement {@link io.hamstring.stage.RecordProcessor},
 * {@link io.hamstring.stage.StatefulRecordProcessor} or {@link io.hamstring.stage.TimerProcessor},
 * and test it with {@link io.hamstring.stage.StageTestDriver}. The subpackages are internal.
 */
package io.hamstring.stage;
