package io.hamstring.cli.inspect;

import io.hamstring.contract.PrintableText;
import java.io.IOException;
import java.io.PrintStream;
import java.util.stream.Collectors;

/**
 * Prints JSON lines with terminal control characters escaped, so that they still parse to the same
 * values.
 */
final class JsonLines {

  private final PrintStream out;
  private long count;

  JsonLines(PrintStream out) {
    this.out = out;
  }

  void print(String json) throws IOException {
    out.println(
        isPrintable(json)
            ? json
            : json.codePoints()
                .mapToObj(Character::toString)
                .map(JsonLines::escaped)
                .collect(Collectors.joining()));
    if (out.checkError()) {
      throw new IOException(
          "the output is incomplete because the pipe was closed or the disk is full");
    }
    count++;
  }

  long count() {
    return count;
  }

  private static boolean isPrintable(String text) {
    return PrintableText.of(text).equals(text);
  }

  private static String escaped(String character) {
    return isPrintable(character)
        ? character
        : character.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
  }
}
