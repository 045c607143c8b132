package io.hamstring.operator.convert;

import com.google.common.base.Strings;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the word that somebody meant to type. */
final class Typos {

  private Typos() {}

  /** The known word that differs only by case, one character, or two swapped neighbours. */
  static Optional<String> meant(String typed, Collection<String> known) {
    return known.stream()
        .filter(word -> isClose(typed.toLowerCase(Locale.ROOT), word.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  private static boolean isClose(String first, String second) {
    int start = Strings.commonPrefix(first, second).length();
    int end = Strings.commonSuffix(first.substring(start), second.substring(start)).length();
    var left = first.substring(start, first.length() - end);
    var right = second.substring(start, second.length() - end);
    return Math.max(left.length(), right.length()) <= 1
        || (left.length() == 2 && right.contentEquals(new StringBuilder(left).reverse()));
  }
}
