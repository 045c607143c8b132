package io.hamstring.cli.view;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Remembers which worker had which partition, and writes it as a self-contained HTML page. All
 * times are seconds since the start of the feed. Not thread-safe.
 */
public final class RunPage {

  /** A period ends if its worker is not seen with the partition for this long. */
  private static final double MAX_GAP_SECONDS = 3;

  private static final int COLORS = 6;

  private static final String NO_RESULT =
      "<p>This run has no result: it is still running, or it was stopped.</p>\n";

  /** The periods of each partition, by stage, topic and partition. */
  private final Map<String, Map<String, Map<Integer, List<Period>>>> periods = new HashMap<>();

  private final Map<String, List<Event>> events = new HashMap<>();
  private final Map<String, Double> lastPolls = new HashMap<>();
  private final Map<String, List<Gap>> unpolled = new HashMap<>();
  private double end = 1;
  private String failure = "";

  /** A period in which one worker had a partition. */
  record Period(String worker, double from, double to) {}

  private record Gap(double from, double to) {}

  private record Event(double second, String name) {}

  /** Notes that a worker has a partition now. */
  public void add(String stage, TopicPartition partition, String worker, double second) {
    end = Math.max(end, second);
    var known = periods(stage, partition);
    var last = known.isEmpty() ? null : known.get(known.size() - 1);
    if (last != null && last.worker().equals(worker) && second - last.to() < MAX_GAP_SECONDS) {
      known.set(known.size() - 1, new Period(worker, last.from(), second));
    } else {
      known.add(new Period(worker, second, second));
    }
  }

  /**
   * Notes that a poll has shown all owners of a stage's partitions. Between two polls that are far
   * apart, the page shows the owners as unknown.
   */
  public void addPoll(String stage, double second) {
    end = Math.max(end, second);
    double previous = lastPolls.getOrDefault(stage, 0.0);
    if (second - previous >= MAX_GAP_SECONDS) {
      unpolled.computeIfAbsent(stage, _ -> new ArrayList<>()).add(new Gap(previous, second));
    }
    lastPolls.put(stage, second);
  }

  List<Period> periods(String stage, TopicPartition partition) {
    return periods
        .computeIfAbsent(stage, unknown -> new TreeMap<>())
        .computeIfAbsent(partition.topic(), unknown -> new TreeMap<>())
        .computeIfAbsent(partition.partition(), unknown -> new ArrayList<>());
  }

  /** The worker that last had each partition of a stage. */
  public Map<TopicPartition, String> owners(String stage) {
    var owners = new HashMap<TopicPartition, String>();
    for (var topic : periods.getOrDefault(stage, Map.of()).entrySet()) {
      topic
          .getValue()
          .forEach(
              (number, held) ->
                  owners.put(
                      new TopicPartition(topic.getKey(), number),
                      held.get(held.size() - 1).worker()));
    }
    return owners;
  }

  /** Notes something that happened to a worker of a stage, such as a signal. */
  public void addEvent(String stage, double second, String name) {
    events.computeIfAbsent(stage, unknown -> new ArrayList<>()).add(new Event(second, name));
  }

  /**
   * Notes that the run has failed.
   *
   * @param unprocessed a line for each partition or input with unprocessed records
   */
  public void setFailure(String cause, List<String> unprocessed) {
    failure =
        "<h2 class=\"hit\">The run failed</h2>\n<pre class=\"cause\">%s</pre>\n"
                .formatted(escape(cause))
            + section("Unprocessed records", unprocessed);
  }

  /** Writes the page. {@code result} is empty until the audit has finished. */
  public void write(Path file, String title, List<String> stages, List<String> result)
      throws IOException {
    var outcome = failure.isEmpty() && result.isEmpty() ? NO_RESULT : failure;
    var html = new StringBuilder();
    for (var stage : stages) {
      periods
          .getOrDefault(stage, Map.of())
          .forEach((topic, partitions) -> html.append(chart(stage, topic, partitions)));
    }
    html.append(section("Result", result));
    try (var style = RunPage.class.getResourceAsStream("page.css")) {
      Files.writeString(
          file,
          """
          <!DOCTYPE html>
          <html lang="en">
          <head>
          <meta charset="utf-8">
          <meta name="viewport" content="width=device-width, initial-scale=1">
          <title>%1$s</title>
          <style>
          %2$s</style>
          </head>
          <body>
          <h1>%1$s</h1>
          %4$s<h2>Partition assignments</h2>
          <p>Each row is a partition. The colour and letter identify the assigned worker. A gap means that no \
          worker owned the partition. Stripes mean that the owner is unknown, because a poll was late.</p>
          %3$s</body>
          </html>
          """
              .formatted(
                  escape(title),
                  new String(style.readAllBytes(), StandardCharsets.UTF_8),
                  html,
                  outcome));
    }
  }

  private static String section(String heading, List<String> lines) {
    return lines.isEmpty()
        ? ""
        : "<h2>%s</h2>\n<pre>%s</pre>\n".formatted(heading, escape(String.join("\n", lines)));
  }

  private String chart(String stage, String topic, Map<Integer, List<Period>> partitions) {
    var workers =
        partitions.values().stream()
            .flatMap(Collection::stream)
            .map(Period::worker)
            .distinct()
            .sorted()
            .toList();
    var eventLines = new StringBuilder();
    var eventNames = new StringBuilder();
    for (var event : events.getOrDefault(stage, List.of())) {
      var left = 100 * event.second() / end;
      eventLines.append(format("<i class=\"line\" style=\"left:%.2f%%\"></i>", left));
      eventNames.append(
          format("<b class=\"hit\" style=\"left:%.2f%%\">%s</b>", left, escape(event.name())));
    }
    var chart = new StringBuilder(row("", "track axis", eventNames));
    partitions.forEach(
        (partition, held) -> {
          var bars = new StringBuilder(unknownOwners(stage));
          held.forEach(period -> bars.append(bar(period, workers.indexOf(period.worker()))));
          chart.append(row("partition " + partition, "track", bars.append(eventLines)));
        });
    var seconds = new StringBuilder();
    for (int tick = 0; tick <= 10; tick++) {
      seconds.append(format("<span style=\"left:%d%%\">%.1f</span>", 10 * tick, tick * end / 10));
    }
    chart.append(row("seconds", "track axis", seconds));
    var keys = new StringBuilder();
    for (int worker = 0; worker < workers.size(); worker++) {
      keys.append(
          format(
              "<span class=\"worker w%d\">%c</span> %s ",
              worker % COLORS, 'A' + worker, escape(workers.get(worker))));
    }
    return """
    <h2>%s</h2>
    <p class="soft">reads %s</p>
    <figure>
    %s<figcaption>%s</figcaption>
    </figure>
    """
        .formatted(escape(stage), escape(topic), chart, keys);
  }

  private String unknownOwners(String stage) {
    var gaps = new ArrayList<>(unpolled.getOrDefault(stage, List.of()));
    double last = lastPolls.getOrDefault(stage, end);
    if (end - last >= MAX_GAP_SECONDS) {
      gaps.add(new Gap(last, end));
    }
    return gaps.stream()
        .map(
            gap ->
                format(
                    "<span class=\"unknown\" style=\"left:%.2f%%;width:%.2f%%\""
                        + " title=\"unknown\"></span>",
                    100 * gap.from() / end, 100 * (gap.to() - gap.from()) / end))
        .collect(Collectors.joining());
  }

  private static String row(String name, String kind, CharSequence content) {
    return "<div class=\"row\"><span>%s</span><div class=\"%s\">%s</div></div>\n"
        .formatted(name, kind, content);
  }

  private String bar(Period period, int worker) {
    return format(
        "<span class=\"worker w%d\" style=\"left:%.2f%%;width:%.2f%%\""
            + " title=\"%.1f to %.1f s\">%c</span>",
        worker % COLORS,
        100 * period.from() / end,
        100 * (period.to() - period.from()) / end,
        period.from(),
        period.to(),
        'A' + worker);
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  private static String escape(String plain) {
    return plain
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
