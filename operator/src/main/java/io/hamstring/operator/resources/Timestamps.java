package io.hamstring.operator.resources;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads the timestamps of Kubernetes objects. */
public final class Timestamps {

  private Timestamps() {}

  /** Parses a timestamp; empty if the text is null or invalid. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.ofNullable(text).map(Instant::parse);
    } catch (DateTimeParseException unreadable) {
      return Optional.empty();
    }
  }
}
