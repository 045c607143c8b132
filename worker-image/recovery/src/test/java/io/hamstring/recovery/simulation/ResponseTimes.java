package io.hamstring.recovery.simulation;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;

/** How long the brokers need for a response to each kind of request. The default is no time. */
public final class ResponseTimes {

  public static final Duration MAX = Duration.ofSeconds(3);

  private final Map<Request, Duration> times = new EnumMap<>(Request.class);

  /** The kinds of requests. */
  public enum Request {
    /** The admin client's requests for topics and committed offsets. */
    ADMIN_OFFSETS,
    MEMBER_OFFSETS,
    LEADER_OFFSETS,
    LOG_END_VERIFICATION,
    FETCH,
    CHANGELOG,
    COMMIT,
    MARKER_CHECK
  }

  /** Makes about half of the kinds slow. */
  public void draw(Random random) {
    for (var request : Request.values()) {
      if (random.nextBoolean()) {
        set(request, Duration.ofMillis(random.nextLong(MAX.toMillis() + 1)));
      }
    }
  }

  public void set(Request request, Duration time) {
    times.put(request, time);
  }

  public Duration of(Request request) {
    return times.getOrDefault(request, Duration.ZERO);
  }
}
