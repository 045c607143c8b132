package io.hamstring.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the repository's Markdown pages and reads their blocks, commands and headings. */
final class Pages {

  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  static final Path MANUAL = ROOT.resolve("operator/docs");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^( *)```(\\w*)\\R(.*?)^\\1```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  private Pages() {}

  static List<Path> pages() throws IOException {
    return files(".md");
  }

  static List<Path> files(String... suffixes) throws IOException {
    try (var files = Files.walk(ROOT)) {
      return files
          .filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
          .filter(file -> !ROOT.relativize(file).toString().matches("(.*/)?(target|\\..*)/.*"))
          .toList();
    }
  }

  /** The commands in the shell blocks of a page, each in one line and without comments. */
  static List<String> commands(Path page) throws IOException {
    return blocks(page, "sh").stream()
        .flatMap(block -> block.replaceAll("\\\\\\R *", "").lines())
        .map(line -> line.replaceAll("(^| )#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  static List<String> blocks(Path page, String language) throws IOException {
    return findAll(BLOCK, Files.readString(page)).stream()
        .filter(block -> language.equals(block.group(2)))
        .map(block -> block.group(3).stripIndent())
        .toList();
  }

  static String withoutBlocks(Path page) throws IOException {
    return BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  /** The anchors that GitHub creates for the headings of a page. */
  static List<String> anchors(Path page) throws IOException {
    var anchors = new ArrayList<String>();
    for (var heading : findAll(HEADING, withoutBlocks(page))) {
      var text = heading.group(1).toLowerCase(Locale.ROOT);
      var anchor = text.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      var repeated = anchors.stream().filter(anchor::equals).count();
      anchors.add(repeated == 0 ? anchor : anchor + "-" + repeated);
    }
    return anchors;
  }

  static List<MatchResult> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().toList();
  }
}
