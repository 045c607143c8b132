package io.hamstring.recovery.processing;

/**
 * A record header.
 *
 * @deprecated Use {@code io.hamstring.stage.RecordHeader}.
 */
@Deprecated
@SuppressWarnings("ArrayRecordComponent")
public record RecordHeader(String name, byte[] value) {}
