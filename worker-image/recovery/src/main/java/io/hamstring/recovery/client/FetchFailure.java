package io.hamstring.recovery.client;

/** The client cannot read the records from this offset on, but they may be good. */
public record FetchFailure(long offset, String reason) {}
