package io.hamstring.localrun.traffic;

import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.format.ZeekColumns;
import io.hamstring.support.Json;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Reads the lines of a plain or gzipped log file as bytes. Skips empty lines. Lines of a Zeek log
 * with a header are converted to JSON, because a Kafka record does not contain the header.
 */
public final class LogFile {

  /** The longest line that fits into a Kafka record by the broker's defaults, in bytes. */
  static final int MAX_LINE_BYTES = 900_000;

  private static final int BUFFER = 1 << 16;
  private static final int GZIP = 0x1f8b;
  private static final int UTF_8_MARK = 0xefbbbf;
  private static final Set<Integer> UTF_16_MARKS = Set.of(0xfeff, 0xfffe);
  private static final String ZEEK_LOG = "#separator";

  /** The first bytes of packet captures, in both byte orders, and of the newer pcapng format. */
  private static final Set<Integer> PACKET_CAPTURES =
      Set.of(0xd4c3b2a1, 0xa1b2c3d4, 0x4d3cb2a1, 0xa1b23c4d, 0x0a0d0d0a);

  private final Path path;
  private final BufferedInputStream bytes;
  private long number;
  private boolean isZeekLog;
  private ZeekColumns columns = ZeekColumns.DNS;

  private LogFile(Path path, BufferedInputStream bytes) {
    this.path = path;
    this.bytes = bytes;
  }

  /**
   * Returns the lines of a file, without line breaks. The content decides whether it is gzipped,
   * not its name. If the rest cannot be read, the stream throws an {@link UncheckedIOException}.
   *
   * @throws IOException if the file cannot be read; the message contains its path and the reason
   */
  public static Stream<byte[]> lines(Path path) throws IOException {
    return open(path).stream();
  }

  /**
   * Returns the records of a file whose lines are {@link RecordJson}. It fails as {@link #lines}
   * does.
   */
  public static Stream<ProducerRecord<byte[], byte[]>> records(Path path, String topic)
      throws IOException {
    var file = open(path);
    return file.stream()
        .filter(line -> !new String(line, StandardCharsets.UTF_8).isBlank())
        .map(line -> file.record(topic, line));
  }

  private ProducerRecord<byte[], byte[]> record(String topic, byte[] line) {
    try {
      return RecordJson.parse(topic, line);
    } catch (IllegalArgumentException e) {
      throw failure(": line " + number + ": " + e.getMessage());
    }
  }

  /** Reads a whole file of records, so that errors are found before anything is fed. */
  public static long countRecords(Path path) throws IOException {
    try (var records = records(path, "unused")) {
      long count = records.count();
      if (count == 0) {
        throw new IOException(path + " is empty");
      }
      return count;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private Stream<byte[]> stream() {
    return Stream.generate(this::next).takeWhile(line -> line.length > 0).onClose(this::close);
  }

  private static LogFile open(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(path + " does not exist");
    }
    if (Files.isDirectory(path)) {
      throw new IOException(path + " is a folder; choose a log file, plain or gzipped");
    }
    if (!Files.isReadable(path)) {
      throw new IOException(path + " is not readable by this user");
    }
    var bytes = new BufferedInputStream(Files.newInputStream(path), BUFFER);
    boolean isPacketCapture;
    try {
      if (start(bytes, 2) == GZIP) {
        bytes = new BufferedInputStream(new GZIPInputStream(bytes, BUFFER), BUFFER);
      }
      bytes = withoutByteOrderMark(bytes);
      isPacketCapture = PACKET_CAPTURES.contains(start(bytes, 4));
    } catch (IOException e) {
      bytes.close();
      throw new IOException(path + " is not a valid gzip file: " + e.getMessage(), e);
    }
    if (isPacketCapture) {
      bytes.close();
      throw new IOException(
          "%s is a packet capture; run 'zeek -r %s' and use the dns.log that it writes"
              .formatted(path, path));
    }
    return new LogFile(path, bytes);
  }

  /** Programs on Windows begin a text with this mark, and some write UTF-16. */
  private static BufferedInputStream withoutByteOrderMark(BufferedInputStream bytes)
      throws IOException {
    if (UTF_16_MARKS.contains(start(bytes, 2))) {
      return new BufferedInputStream(new Utf16Input(bytes), BUFFER);
    }
    if (start(bytes, 3) == UTF_8_MARK) {
      bytes.skipNBytes(3);
    }
    return bytes;
  }

  /** Returns the first bytes as a number, without consuming them. */
  private static int start(BufferedInputStream bytes, int length) throws IOException {
    bytes.mark(length);
    int start = 0;
    for (int i = 0; i < length; i++) {
      start = start << Byte.SIZE | bytes.read() & 0xff;
    }
    bytes.reset();
    return start;
  }

  /**
   * Reads the whole file, so that errors are found before anything is fed.
   *
   * @param dns whether at least one line must be a DNS query
   * @return the number of lines
   * @throws IOException if the file is invalid; the message contains its path and the remedy
   */
  public static long count(Path path, boolean dns) throws IOException {
    try (var lines = lines(path)) {
      long count = 0;
      boolean isUsable = !dns;
      byte[] first = null;
      for (var line : (Iterable<byte[]>) lines::iterator) {
        count++;
        first = first == null ? line : first;
        isUsable = isUsable || isDnsQuery(line);
      }
      if (count == 0) {
        throw new IOException(path + " is empty");
      }
      if (!isUsable) {
        throw new IOException(path + remedy(first));
      }
      return count;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isDnsQuery(byte[] line) {
    return LogLine.parse(line)
        .map(LogLine::fields)
        .filter(fields -> fields.hasNonNull("domain_name"))
        .isPresent();
  }

  /** What to do with a file without DNS queries that begins with this line. */
  private static String remedy(byte[] line) {
    var text = new String(line, StandardCharsets.UTF_8);
    if (text.startsWith("[")) {
      return " is a JSON array; write one object per line, for example with jq -c '.[]'";
    }
    if (text.contains("\"event_type\"")) {
      return " has no DNS responses; enable dns in the eve-log section of suricata.yaml";
    }
    return " has no DNS queries; use Zeek's dns.log, Suricata's eve.json, or JSON lines with the"
        + " fields ts, src_ip and domain_name";
  }

  /** Returns the next line, or an empty array at the end of the file. */
  private byte[] next() {
    var line = nextLine();
    isZeekLog |= number == 1 && new String(line, StandardCharsets.US_ASCII).startsWith(ZEEK_LOG);
    while (isZeekLog
        && line.length > 0
        && ZeekColumns.isHeader(new String(line, StandardCharsets.UTF_8))) {
      columns = ZeekColumns.ofHeader(line).orElse(columns);
      line = nextLine();
    }
    return isZeekLog && line.length > 0 ? columns.parse(line).map(Json::bytes).orElse(line) : line;
  }

  private byte[] nextLine() {
    while (true) {
      var line = new ByteArrayOutputStream(512);
      int one = read();
      while (one >= 0 && one != '\n') {
        line.write(one);
        if (line.size() > MAX_LINE_BYTES) {
          throw failure(
              ": line %d is longer than %d bytes, the limit for a Kafka record"
                  .formatted(number + 1, MAX_LINE_BYTES));
        }
        one = read();
      }
      number++;
      var text = line.toByteArray();
      int length = text.length;
      if (length > 0 && text[length - 1] == '\r') {
        length--;
      }
      if (length > 0 || one < 0) {
        return Arrays.copyOf(text, length);
      }
    }
  }

  private int read() {
    try {
      return bytes.read();
    } catch (EOFException | ZipException e) {
      throw failure(
          " is damaged after line " + number + ": the gzip data is incomplete or corrupt");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private UncheckedIOException failure(String reason) {
    return new UncheckedIOException(new IOException(path + reason));
  }

  private void close() {
    try {
      bytes.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
