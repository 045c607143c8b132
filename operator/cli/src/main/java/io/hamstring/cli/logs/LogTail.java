package io.hamstring.cli.logs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads the lines that were added to a file. Not thread-safe. */
final class LogTail {

  /** Enough for a stack overflow as one line of JSON. The rest of a line is left out. */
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

  /** Passes on the lines that are complete now. */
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
      // The run does not depend on its logs.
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
