package io.hamstring.operator.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads the text of a YAML file: UTF-8, or UTF-16 with a byte order mark. */
final class YamlText {

  private static final int MAX_MEGABYTES = 8;
  private static final int MAX_BYTES = MAX_MEGABYTES << 20;

  /**
   * The maximum line length in characters, because the time to parse a line grows with the square
   * of its length.
   */
  private static final int MAX_LINE = 1_000_000;

  private YamlText() {}

  static String read(String file, InputStream content) throws IOException {
    var bytes = content.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new IOException(
          file
              + " is larger than "
              + MAX_MEGABYTES
              + " MiB; move the required content to a separate file");
    }
    var text = decoded(file, bytes);
    if (text.lines().anyMatch(line -> line.length() > MAX_LINE)) {
      throw new IOException(
          file + " has a line of more than " + MAX_LINE + " characters; use several lines");
    }
    // JSON may be indented with tabs, which YAML does not allow.
    return text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
  }

  private static String decoded(String file, byte[] bytes) throws IOException {
    var unknown = file + " has an unknown encoding; save it as UTF-8";
    var writer = new StringWriter();
    try (var reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      reader.transferTo(writer);
    } catch (CharacterCodingException e) {
      throw new IOException(unknown, e);
    }
    var text = writer.toString();
    if (text.indexOf('\0') >= 0) {
      throw new IOException(unknown);
    }
    return text;
  }
}
