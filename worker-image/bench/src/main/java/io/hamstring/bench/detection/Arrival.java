package io.hamstring.bench.detection;

import io.hamstring.bench.detection.SimulatedLog.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** The ways in which the lines of a log reach the collector. */
enum Arrival {
  /** The lines arrive in timestamp order. */
  SORTED,
  /**
   * A producer without keys fills one batch at a time, each for a random one of six partitions. The
   * partitions are read with delays from 0 to 15 minutes.
   */
  SIX_PARTITIONS,
  /** A second sensor, whose clock is ten minutes ahead, also logs half of the queries. */
  TWO_SENSORS,
  /**
   * Each query is logged by only one of two sensors whose clocks are ten minutes apart. This halves
   * each client's apparent query rate.
   */
  SPLIT_SENSORS;

  private static final int PARTITIONS = 6;

  /** Roughly the number of lines that fit into a 16 KiB producer batch. */
  private static final int LINES_PER_PARTITION = 40;

  private static final long DELAY_PER_PARTITION = Duration.ofMinutes(3).toMillis();
  private static final long SKEW = Duration.ofMinutes(10).toMillis();

  /** Turns queries in the order of their times into lines in the order of their arrival. */
  List<TimedLine> lines(List<Query> queries, Random random) {
    var lines = new ArrayList<TimedLine>();
    int partition = 0;
    for (var query : queries) {
      if (lines.size() % LINES_PER_PARTITION == 0) {
        partition = random.nextInt(PARTITIONS);
      }
      boolean isAtSecond = random.nextBoolean();
      long delay = this == SIX_PARTITIONS ? partition * DELAY_PER_PARTITION : 0;
      long skew = this == SPLIT_SENSORS && isAtSecond ? SKEW : 0;
      lines.add(new TimedLine(query.millis() + delay, query.line(skew)));
      if (this == TWO_SENSORS && isAtSecond) {
        lines.add(new TimedLine(query.millis(), query.line(SKEW)));
      }
    }
    lines.sort(Comparator.comparingLong(TimedLine::millis));
    return lines;
  }
}
