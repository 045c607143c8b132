package io.hamstring.cli.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads the lines that were added to a file. Not thread-safe. */
final class LogTail {

  /**
   * The length at which a line is truncated. It is large enough for a JSON log line with the stack
   * trace of a StackOverflowError.
   */
  private static final int MAX_LINE_BYTES = 1 << 20;

  private static final int CHUNK_BYTES = 1 << 16;

  private final Path file;
  private final Consumer<String> receiver;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long position;

  LogTail(Path file, Consumer<String> receiver) {
    this.file = file;
    this.receiver = receiver;
  }

  /** Passes newly completed lines to the receiver. */
  void poll() {
    long end = file.toFile().length();
    if (end <= position) {
      return;
    }
    try (var content = Files.newInputStream(file)) {
      content.skipNBytes(position);
      byte[] chunk;
      do {
        chunk = content.readNBytes(CHUNK_BYTES);
        position += chunk.length;
        add(chunk);
      } while (chunk.length > 0 && position < end);
    } catch (IOException deleted) {
      // Ignored, because an unreadable log must not fail the run.
    }
  }

  private void add(byte[] chunk) {
    for (byte next : chunk) {
      if (next == '\n') {
        receiver.accept(line.toString(UTF_8).stripTrailing());
        line.reset();
      } else if (line.size() < MAX_LINE_BYTES) {
        line.write(next);
      }
    }
  }
}
