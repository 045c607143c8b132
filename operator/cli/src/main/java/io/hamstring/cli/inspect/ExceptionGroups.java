package io.hamstring.cli.inspect;

import com.google.common.base.Strings;
import io.hamstring.broker.RecordJson;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.operator.message.ReportedText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Groups any number of dead letters by their exception, in bounded memory. */
final class ExceptionGroups {

  private static final int MAX_SHOWN = 50;
  private static final int MAX_KEPT = 1_000;
  private static final int MAX_SHOWN_MESSAGES = 5;
  private static final int MAX_KEPT_MESSAGES = 5_000;
  private static final int MAX_TEXT_LENGTH = 500;

  private final MostFrequent<String, Group> groups = new MostFrequent<>(MAX_KEPT);

  /**
   * Counts the exception messages of all groups. The groups share one size limit instead of having
   * one each, because most groups have few distinct messages.
   */
  private final MostFrequent<Message, Message> messages = new MostFrequent<>(MAX_KEPT_MESSAGES);

  private long total;

  private record Message(String exception, String text) {}

  void add(DeadLetter letter) {
    var exception = ReportedText.truncated(letter.exception(), MAX_TEXT_LENGTH);
    var group = groups.add(exception, () -> new Group(exception));
    group.add(letter);
    var message =
        new Message(group.exception, ReportedText.truncated(letter.message(), MAX_TEXT_LENGTH));
    messages.add(message, () -> message);
    total++;
  }

  /** A paragraph for each of the largest groups. */
  List<String> lines() {
    var lines = new ArrayList<String>();
    long others = total;
    for (var entry : groups.largestFirst().stream().limit(MAX_SHOWN).toList()) {
      var group = entry.value();
      lines.add(group.exception.isEmpty() ? "(no exception)" : group.exception);
      lines.add(row("count", entry.countText()));
      lines.addAll(messageRows(group.exception, entry.count()));
      lines.addAll(group.rows());
      lines.add("");
      others -= entry.count();
    }
    if (others > 0) {
      lines.add("Not in these %d groups: %d".formatted(MAX_SHOWN, others));
    }
    return lines.stream().map(PrintableText::of).toList();
  }

  /**
   * The output rows for the most frequent messages of one exception. Empty if all {@code count}
   * dead letters with this exception have the same message, or if their messages were evicted.
   */
  private List<String> messageRows(String exception, long count) {
    var shown =
        messages.largestFirst().stream()
            .filter(entry -> entry.value().exception().equals(exception))
            .limit(MAX_SHOWN_MESSAGES)
            .toList();
    if (shown.isEmpty() || shown.getFirst().count() >= count) {
      return List.of();
    }
    var rows = new ArrayList<String>();
    long others = count;
    for (var entry : shown) {
      var times = entry.countText() + (entry.count() == 1 ? " time: " : " times: ");
      rows.add(row(rows.isEmpty() ? "messages" : "", times + entry.value().text()));
      others -= entry.count();
    }
    if (others > 0) {
      boolean isExact = shown.stream().allMatch(MostFrequent.Entry::isComplete);
      rows.add(row("", (isExact ? "" : "up to ") + others + " more"));
    }
    return rows;
  }

  private static String row(String label, String text) {
    return "  "
        + Strings.padEnd(label, "valueBase64  ".length(), ' ')
        + ReportedText.truncated(text, MAX_TEXT_LENGTH);
  }

  private static final class Group {
    private final String exception;
    private final List<String> example = new ArrayList<>();
    private Instant first = Instant.MAX;
    private Instant last = Instant.MIN;

    Group(String exception) {
      this.exception = exception;
    }

    void add(DeadLetter letter) {
      var time = letter.writtenAt();
      first = time.isBefore(first) ? time : first;
      if (!time.isBefore(last)) {
        last = time;
        useAsExample(letter);
      }
    }

    private void useAsExample(DeadLetter letter) {
      example.clear();
      example.add(row("example", letter.origin()));
      example.add(row("message", letter.message()));
      if (letter.hasBody()) {
        RecordJson.keyAndValue(letter.record().key(), letter.record().value())
            .forEachEntry(
                (field, text) -> example.add(row(field, text.isNull() ? "(none)" : text.asText())));
      } else {
        example.add(row("body", letter.header(DeadLetterHeaders.BODY)));
      }
    }

    List<String> rows() {
      var times =
          Stream.of(
              row("first", first.truncatedTo(ChronoUnit.SECONDS).toString()),
              row("last", last.truncatedTo(ChronoUnit.SECONDS).toString()));
      return Stream.concat(times, example.stream()).toList();
    }
  }
}
