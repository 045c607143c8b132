package io.hamstring.bench.support;

import java.util.Locale;

/** Creates log lines in the format of HAMSTRING's sensor. */
public final class LogLines {

  private static final String FORMAT =
      """
      {"ts":"2025-06-01T12:%02d:%02d","uid":"C1","src_ip":"%s","src_port":4711,\
      "dns_server_ip":"10.10.0.1","dns_server_port":53,"domain_name":"%s",\
      "record_type":"A","rejected":false,"status_code":"%s","size":120}\
      """;

  private LogLines() {}

  /** A query of a client; {@code second} counts from 12:00:00 and must be within that hour. */
  public static String line(String client, int second, String name, String status) {
    return String.format(Locale.ROOT, FORMAT, second / 60, second % 60, client, name, status);
  }
}
