package io.hamstring.cli.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.CountingInputStream;
import io.hamstring.dns.format.TextEncoding;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Reads a text file as UTF-8. Gzip compression is detected from the file's content, not from its
 * name.
 *
 * @param gzip the decompressing stream from which {@code bytes} reads; empty if the file is not
 *     gzipped
 */
record TextFileInput(InputStream bytes, Optional<GzipInput> gzip) {

  private static final int BUFFER = 1 << 16;
  private static final String GZIP = "1f8b";
  private static final String UTF_8_MARK = "efbbbf";

  /**
   * How many bytes are read to detect the file type; enough to include the magic number of a tar
   * archive.
   */
  private static final int START_BYTES = 262;

  private static final List<OtherFile> OTHER_FILES =
      List.of(
          new OtherFile(
              "d4c3b2a1|a1b2c3d4|4d3cb2a1|a1b23c4d|0a0d0d0a",
              "is a packet capture; run 'zeek -r %s' and use the dns.log that it writes"),
          compressed("425a683[1-9](314159|177245)", "bzip2"),
          compressed("fd377a585a00", "xz"),
          compressed("28b52ffd", "zstd"),
          compressed("04224d18", "lz4"),
          compressed(GZIP, "gzip"),
          new OtherFile("504b0304", "is a zip archive; extract the log with 'unzip %s'"),
          new OtherFile(".{514}7573746172", "is a tar archive; extract the log with 'tar -xf %s'"),
          new OtherFile("5041523115", "is a Parquet file; export it as JSON lines"),
          new OtherFile("fffe0000|0000feff", "is in UTF-32; save it as UTF-8"));

  /**
   * A kind of file that cannot be read.
   *
   * @param start its first bytes, as hexadecimal digits
   * @param problem may have a placeholder for the path
   */
  private record OtherFile(Pattern start, String problem) {

    OtherFile(String start, String problem) {
      this(Pattern.compile(start), problem);
    }
  }

  private static OtherFile compressed(String start, String program) {
    return new OtherFile(
        start,
        "is compressed with %s; run '%1$s -dc %%s > plain.log' and use that file"
            .formatted(program));
  }

  /**
   * Opens the file.
   *
   * @throws IOException if the file cannot be read; the message contains its path and the remedy
   */
  static TextFileInput open(Path path) throws IOException {
    requireFile(path);
    var file = new BufferedInputStream(Files.newInputStream(path), BUFFER);
    try {
      var gzip =
          startsWith(file, GZIP)
              ? new GzipInput(new CountingInputStream(file), Files.size(path), BUFFER)
              : null;
      var bytes = gzip == null ? file : new BufferedInputStream(gzip, BUFFER);
      var start = HexFormat.of().formatHex(start(bytes, START_BYTES));
      for (var other : OTHER_FILES) {
        if (other.start.matcher(start).lookingAt()) {
          throw new IOException(path + " " + other.problem.formatted(path));
        }
      }
      return new TextFileInput(withoutMark(asUtf8(bytes)), Optional.ofNullable(gzip));
    } catch (EOFException | ZipException e) {
      file.close();
      throw new IOException(path + " is not a valid gzip file; copy it again", e);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Whether reading reached a premature end of the gzip data. */
  boolean isCut() {
    return gzip.filter(GzipInput::isCut).isPresent();
  }

  /** How many bytes follow the gzip data, once its end is reached. */
  long trailingBytes() {
    return gzip.map(GzipInput::trailingBytes).orElse(0L);
  }

  /**
   * Whether a line starts like a gzipped or UTF-16 file, which suggests that such a file was
   * appended to the log.
   */
  static boolean beginsOtherFile(byte[] line) {
    return GZIP.equals(HexFormat.of().formatHex(line, 0, Math.min(2, line.length)))
        || !TextEncoding.of(line).equals(UTF_8);
  }

  private static void requireFile(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(path + " does not exist");
    }
    if (Files.isDirectory(path)) {
      throw new IOException(path + " is a directory; choose a log file, plain or gzipped");
    }
    if (!Files.isRegularFile(path)) {
      throw new IOException(
          path + " is a pipe or a device, which cannot be read twice; use a file");
    }
    if (!Files.isReadable(path)) {
      throw new IOException(path + " is not readable by this user");
    }
  }

  private static BufferedInputStream asUtf8(BufferedInputStream bytes) throws IOException {
    var encoding = TextEncoding.of(start(bytes, TextEncoding.START_BYTES));
    return encoding.equals(UTF_8)
        ? bytes
        : new BufferedInputStream(new Utf16Input(bytes, encoding), BUFFER);
  }

  private static InputStream withoutMark(BufferedInputStream bytes) throws IOException {
    if (startsWith(bytes, UTF_8_MARK)) {
      bytes.skipNBytes(UTF_8_MARK.length() / 2);
    }
    return bytes;
  }

  private static boolean startsWith(BufferedInputStream bytes, String hex) throws IOException {
    return HexFormat.of().formatHex(start(bytes, hex.length() / 2)).equals(hex);
  }

  /** Returns the first bytes without consuming them. */
  private static byte[] start(BufferedInputStream bytes, int length) throws IOException {
    bytes.mark(length);
    var start = bytes.readNBytes(length);
    bytes.reset();
    return start;
  }
}
