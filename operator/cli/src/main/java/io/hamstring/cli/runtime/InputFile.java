package io.hamstring.cli.runtime;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/**
 * The value of one {@code --input} option.
 *
 * @param topic null for the pipeline's first input topic
 */
record InputFile(String topic, Path path) {

  private static final Pattern WITH_TOPIC = Pattern.compile("([\\w.-]+)=(.+)");

  /**
   * Parses {@code TOPIC=FILE} or {@code FILE}. If the whole text is the path of an existing file,
   * it is read as {@code FILE} even if it contains '='.
   */
  static final class Converter implements ITypeConverter<InputFile> {
    @Override
    public InputFile convert(String text) {
      var parts = WITH_TOPIC.matcher(text);
      return parts.matches() && !Files.exists(Path.of(text))
          ? new InputFile(parts.group(1), Path.of(parts.group(2)))
          : new InputFile(null, Path.of(text));
    }
  }
}
