package io.hamstring.recovery.client;

/** The client cannot read the records from this offset on, although they may be intact. */
public record FetchFailure(long offset, String reason) {}
