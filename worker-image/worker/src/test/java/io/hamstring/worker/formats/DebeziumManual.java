package io.hamstring.worker.formats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The examples of the manual's page about Debezium. */
final class DebeziumManual {

  private static final Path PAGE = Path.of("../../operator/docs/debezium.md");
  private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

  private DebeziumManual() {}

  /** The first block of code that contains the text. */
  static String block(String text) throws IOException {
    return BLOCK
        .matcher(Files.readString(PAGE))
        .results()
        .map(block -> block.group(1).stripIndent())
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow();
  }

  static String statement() throws IOException {
    return block("statement: ").split("statement: ")[1].strip();
  }
}
