package io.hamstring.operator.controller;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that runs faster than real time. */
final class AcceleratedClock extends Clock {

  private final Instant began = Instant.now();
  private final int times;

  AcceleratedClock(int times) {
    this.times = times;
  }

  @Override
  public Instant instant() {
    return began.plus(Duration.between(began, Instant.now()).multipliedBy(times));
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }
}
