package io.hamstring.recovery.client;

/**
 * A failed fetch. The consumer cannot read the partition from {@code offset} on, although the
 * records may be intact.
 */
public record FetchFailure(long offset, String reason) {}
