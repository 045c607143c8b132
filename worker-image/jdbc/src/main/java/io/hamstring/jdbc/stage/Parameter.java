package io.hamstring.jdbc.stage;

import java.util.List;
import java.util.Locale;

/**
 * A named parameter of a statement, such as {@code :value.customer.id}.
 *
 * @param text the parameter as written in the statement
 * @param path the JSON fields, or the name of the header
 * @param isOptional whether a missing value is bound as NULL
 */
record Parameter(String text, Source source, List<String> path, boolean isOptional) {

  /** The part of a record from which a parameter comes. */
  enum Source {
    VALUE,
    KEY,
    HEADER,
    TIMESTAMP,
    TOPIC,
    PARTITION,
    OFFSET,
    ID,
    TYPE_NAME;

    String keyword() {
      return this == TYPE_NAME ? "typeName" : name().toLowerCase(Locale.ROOT);
    }

    /**
     * Whether a name looks like a typo of the keyword: the same letters in any order, with at most
     * one added or missing.
     */
    boolean resembles(String name) {
      var extra = new StringBuilder(name.toLowerCase(Locale.ROOT));
      int missing = 0;
      for (var letter : keyword().toLowerCase(Locale.ROOT).split("")) {
        int index = extra.indexOf(letter);
        if (index < 0) {
          missing++;
        } else {
          extra.deleteCharAt(index);
        }
      }
      return missing + extra.length() <= 1;
    }
  }

  Parameter {
    path = List.copyOf(path);
    if (source == Source.HEADER && path.size() != 1) {
      throw new IllegalArgumentException(
          "has %s, but a header needs one name, as in :header.shop or :header.\"trace.id\""
              .formatted(text));
    }
    if (source.compareTo(Source.HEADER) > 0 && !path.isEmpty()) {
      throw new IllegalArgumentException(
          "has %s, but :%s has no fields".formatted(text, source.keyword()));
    }
  }
}
