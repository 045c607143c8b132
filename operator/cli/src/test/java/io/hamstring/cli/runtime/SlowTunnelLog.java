package io.hamstring.cli.runtime;

import io.hamstring.support.Json;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Five minutes of DNS queries of 2,000 clients. Twenty of them send 1,000 characters through a
 * tunnel, which a detector finds only if it remembers most of that time. Five ask for generated
 * domains all the time, so their alerts are ongoing whenever a worker dies.
 */
final class SlowTunnelLog {

  private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
  private static final int MILLIS = 300_000;
  private static final int CLIENTS = 2_000;

  private final Random random = new Random(1);
  private final List<Line> lines = new ArrayList<>();
  private final List<String> incidents = new ArrayList<>();

  private record Line(int millis, String text) {}

  SlowTunnelLog() {
    for (int number = 0; number < CLIENTS; number++) {
      var client = "10.0." + number / 50 + "." + number % 50;
      add(client, 6, "NOERROR", () -> "www.example.org");
      if (number % 100 == 0) {
        var domain = ".relay" + number + ".net";
        add(client, 20, "NOERROR", () -> label(50) + domain);
        incidents.add(client + " domainator");
      } else if (number % 400 == 1) {
        add(client, 60, "NXDOMAIN", () -> label(14) + ".com");
        incidents.add(client + " RF-dga_detector");
      }
    }
  }

  /** The lines in the order of time. */
  List<String> lines() {
    return lines.stream().sorted(Comparator.comparingInt(Line::millis)).map(Line::text).toList();
  }

  /** The client and the detector of each alert that the sample pipeline must write. */
  List<String> incidents() {
    return incidents;
  }

  private void add(String client, int queries, String response, Supplier<String> names) {
    int interval = MILLIS / queries;
    for (int millis = random.nextInt(interval); millis < MILLIS; millis += interval) {
      var line =
          Json.object()
              .put("ts", START.plusMillis(millis).toString())
              .put("uid", "C" + lines.size())
              .put("id.orig_h", client)
              .put("query", names.get())
              .put("qtype_name", "A")
              .put("rcode_name", response);
      lines.add(new Line(millis, line.toString()));
    }
  }

  private String label(int length) {
    return new BigInteger(5 * length, random).setBit(5 * length - 1).toString(32);
  }
}
