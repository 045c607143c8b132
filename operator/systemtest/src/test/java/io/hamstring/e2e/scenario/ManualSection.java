package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of a page of the manual, from a heading to the next one. */
record ManualSection(String text) {

  private static final Path MANUAL = Path.of("../../operator/docs");

  /**
   * @param heading the whole line, with its number signs
   */
  static ManualSection of(String page, String heading) throws IOException {
    var sections = Files.readString(MANUAL.resolve(page)).split("\n(?=##+ )");
    var found = Stream.of(sections).filter(one -> one.startsWith(heading + "\n")).toList();
    assertThat(found).as("%s in %s", heading, page).hasSize(1);
    return new ManualSection(found.get(0));
  }

  ManualSection replacing(String example, String actual) {
    return new ManualSection(text.replace(example, actual));
  }

  /** The code blocks in this language. */
  List<String> blocks(String language) {
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
