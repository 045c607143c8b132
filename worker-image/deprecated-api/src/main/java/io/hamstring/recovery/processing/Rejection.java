package io.hamstring.recovery.processing;

/**
 * An input record that the stage can never process.
 *
 * @deprecated Use {@code io.hamstring.stage.RejectedRecord}.
 */
@Deprecated
public record Rejection(InputRecord record, String reason) {}
