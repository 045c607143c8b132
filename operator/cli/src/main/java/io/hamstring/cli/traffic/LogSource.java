package io.hamstring.cli.traffic;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The program that wrote an accepted line. Only programs that need different advice on missing
 * responses are distinguished.
 */
enum LogSource {
  DNSMASQ(
      "query\\[[\\w=-]+] |(?:reply|cached|cached-stale) \\S.* is ",
      "the dnsmasq log",
      "set log-queries=extra"),
  BIND(
      ": (?:query|response): \\S+ \\w+ ",
      "the BIND log",
      "set 'responselog yes;', and log the responses category"),
  WINDOWS(
      "(?i)microsoft[-_](?:windows-)?dnsserver", "the Windows log", "export events 257 and 258"),
  OTHER("", "the log", "enable response logging");

  private final Pattern mark;
  private final String log;
  private final String remedy;

  LogSource(String mark, String log, String remedy) {
    this.mark = Pattern.compile(mark);
    this.log = log;
    this.remedy = remedy;
  }

  static LogSource of(String line) {
    return Stream.of(values())
        .filter(source -> source.mark.matcher(line).find())
        .findFirst()
        .orElseThrow();
  }

  String noteOnMissingResponses() {
    return log
        + " has no response codes, so only tunnels can be detected, not generated domain names; "
        + remedy;
  }
}
