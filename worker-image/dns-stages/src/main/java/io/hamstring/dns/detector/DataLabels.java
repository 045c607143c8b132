package io.hamstring.dns.detector;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Classifies the labels that precede a domain as encoded data or as a harmless pattern. */
final class DataLabels {

  /** The minimum length at which the model can evaluate a label on its own. */
  private static final int MIN_LABEL = 5;

  /**
   * Labels of at least this length count as encoded, because people do not choose host names that
   * long.
   */
  static final int MAX_HOST_LABEL = 40;

  /** The minimum total length at which consecutive short labels are evaluated as one string. */
  private static final int MIN_JOINED = 8;

  private static final int MANY_SHORT_LABELS = 5;
  private static final int MAX_SERVICE_LABEL = 20;
  private static final int IPV4_LABELS = 4;
  private static final int IPV6_LABELS = 32;

  private static final Splitter DOTS = Splitter.on('.').omitEmptyStrings();
  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');
  private static final CharMatcher LETTER = CharMatcher.inRange('a', 'z');
  private static final CharMatcher HEX = DIGIT.or(CharMatcher.inRange('a', 'f')).precomputed();
  private static final CharMatcher SEPARATOR = CharMatcher.anyOf("-_.");
  private static final CharMatcher HOST = DIGIT.or(LETTER).or(SEPARATOR).precomputed();

  private static final Pattern GUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final Pattern HOST_BY_ADDRESS =
      Pattern.compile("([a-z][a-z0-9]{0,9}-)?(\\d{1,3}-){3}\\d{1,3}");

  private final NameModel model;
  private final List<String> labels;
  private final boolean hasServiceLabel;
  private final boolean hasAddress;

  /**
   * Splits a name into its labels.
   *
   * @param data the name without its domain, in lower case
   */
  DataLabels(String data, NameModel model) {
    this.model = model;
    this.labels = new ArrayList<>(DOTS.splitToList(data));
    this.hasServiceLabel =
        labels.stream()
            .anyMatch(label -> label.startsWith("_") && label.length() <= MAX_SERVICE_LABEL);
    if (labels.contains("_msdcs")) {
      // Active Directory names its domains and controllers by their GUIDs.
      labels.removeIf(label -> GUID.matcher(label).matches());
    }
    this.hasAddress = removeAddress();
  }

  /** Whether the name has a label such as {@code _domainkey} or {@code _tcp}. */
  boolean hasServiceLabel() {
    return hasServiceLabel;
  }

  /** Whether the name contains an IP address, as the queries for block lists do. */
  boolean hasAddress() {
    return hasAddress;
  }

  /** Every sequence of two or three consecutive labels. For a.b.c, these are a.b, a.b.c and b.c. */
  List<String> innerNames() {
    var names = new ArrayList<String>();
    for (int first = 0; first < labels.size() - 1; first++) {
      for (int last = first + 1; last <= Math.min(first + 2, labels.size() - 1); last++) {
        names.add(String.join(".", labels.subList(first, last + 1)));
      }
    }
    return names;
  }

  /** The largest number of characters without a dot, a hyphen or an underscore between them. */
  int longestRun() {
    int longest = 0;
    for (var label : labels) {
      int run = 0;
      for (int i = 0; i < label.length(); i++) {
        run = SEPARATOR.matches(label.charAt(i)) ? 0 : run + 1;
        longest = Math.max(longest, run);
      }
    }
    return longest;
  }

  boolean longestLooksEncoded() {
    return labels.stream()
        .max(Comparator.comparingInt(String::length))
        .filter(this::looksEncoded)
        .isPresent();
  }

  /**
   * Concatenates the labels that look like encoded data, without dots. Consecutive short labels are
   * evaluated together.
   */
  String encoded() {
    var encoded = new StringBuilder();
    int start = 0;
    for (int i = 0; i <= labels.size(); i++) {
      if (i < labels.size() && labels.get(i).length() < MIN_LABEL) {
        continue;
      }
      var shortLabels = labels.subList(start, i);
      if (looksEncoded(shortLabels)) {
        shortLabels.forEach(encoded::append);
      }
      if (i < labels.size() && looksEncoded(labels.get(i))) {
        encoded.append(labels.get(i));
      }
      start = i + 1;
    }
    return encoded.toString();
  }

  /**
   * Whether the first label is shorter than {@link #MIN_LABEL}, but looks like a code such as 4f1c
   * rather than a word or a numbered host.
   */
  boolean beginsWithShortCode() {
    if (labels.isEmpty() || labels.getFirst().length() >= MIN_LABEL) {
      return false;
    }
    var first = labels.getFirst();
    return DIGIT.matchesAllOf(first)
        || hasLetterAfterDigit(first)
        || first.length() >= 3 && LETTER.matchesAllOf(first) && model.looksEncoded(first);
  }

  private boolean looksEncoded(String label) {
    if (!HOST.matchesAllOf(label)) {
      return true;
    }
    if (label.length() < MIN_LABEL) {
      return false;
    }
    return label.length() >= MAX_HOST_LABEL
        || LETTER.matchesNoneOf(label)
        || label.length() >= MIN_JOINED && HEX.matchesAllOf(label)
        || !isNumberedHost(label) && model.looksEncoded(label);
  }

  private boolean looksEncoded(List<String> shortLabels) {
    if (shortLabels.size() < 2) {
      return false;
    }
    var joined = String.join("", shortLabels);
    if (joined.length() < MIN_JOINED) {
      return false;
    }
    // Ordinary host names such as db01.fra1.prod have few labels, with digits only at the end of a
    // label. Ask the model only about names that differ from this pattern.
    boolean isUnlikeHost =
        shortLabels.size() >= MANY_SHORT_LABELS
            || shortLabels.stream().anyMatch(DataLabels::hasLetterAfterDigit)
            || shortLabels.size() > 2 && DIGIT.matchesNoneOf(joined);
    return HEX.matchesAllOf(joined) || isUnlikeHost && model.looksEncoded(joined);
  }

  /**
   * Whether a label is a short word or abbreviation followed by a number, such as node17 or
   * srv-042.
   */
  private static boolean isNumberedHost(String label) {
    var stem = DIGIT.trimTrailingFrom(label);
    int digits = label.length() - stem.length();
    return digits >= 2 && digits <= 4 && stem.length() <= MIN_LABEL && DIGIT.matchesNoneOf(stem);
  }

  private static boolean hasLetterAfterDigit(String label) {
    return DIGIT.matchesAnyOf(DIGIT.trimTrailingFrom(label));
  }

  /** Removes the labels of an IPv4 or IPv6 address, and returns whether there was one. */
  private boolean removeAddress() {
    int start = 0;
    for (int i = 0; i <= labels.size(); i++) {
      if (i < labels.size() && isPartOfAddress(labels.get(i))) {
        continue;
      }
      var run = labels.subList(start, i);
      if (run.size() == IPV4_LABELS && run.stream().allMatch(DIGIT::matchesAllOf)
          || run.size() == IPV6_LABELS && run.stream().allMatch(label -> label.length() == 1)) {
        run.clear();
        return true;
      }
      start = i + 1;
    }
    return labels.removeIf(
        label -> label.indexOf('-') > 0 && HOST_BY_ADDRESS.matcher(label).matches());
  }

  private static boolean isPartOfAddress(String label) {
    return label.length() == 1
        ? HEX.matchesAllOf(label)
        : label.length() <= 3 && DIGIT.matchesAllOf(label) && Integer.parseInt(label) <= 255;
  }
}
