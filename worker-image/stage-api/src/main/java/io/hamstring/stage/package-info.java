/**
 * The API for writing and testing a stage. Implement {@link io.hamstring.stage.RecordProcessor} or
 * {@link io.hamstring.stage.StatefulRecordProcessor}, and test it with {@link
 * io.hamstring.stage.StageTestDriver}. The subpackages are internal.
 */
package io.hamstring.stage;
