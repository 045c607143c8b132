package io.hamstring.bench.support;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Simulates an old compacted topic by appending commit markers to its log file. After compaction,
 * the markers are all that remains of old transactions. Creating them with real commits would take
 * hours.
 */
public final class CommitMarkers {

  private static final int MARKER_BYTES = 78;

  /**
   * The size of the base offset and length at the start of a record batch, which its checksum does
   * not cover.
   */
  private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;

  private CommitMarkers() {}

  /**
   * Appends {@code count} copies of the commit marker that ends a partition's only log segment. The
   * broker must be stopped.
   */
  public static void append(Path partitionFolder, int count) {
    var segment = partitionFolder.resolve("00000000000000000000.log");
    try (var out =
        new BufferedOutputStream(Files.newOutputStream(segment, StandardOpenOption.APPEND))) {
      var log = Files.readAllBytes(segment);
      var marker = ByteBuffer.wrap(Arrays.copyOfRange(log, log.length - MARKER_BYTES, log.length));
      if (marker.getInt(Long.BYTES) != MARKER_BYTES - PREFIX_BYTES) {
        throw new IllegalStateException(segment + " does not end with a marker");
      }
      for (int i = 0; i < count; i++) {
        out.write(marker.putLong(0, marker.getLong(0) + 1).array());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot append to " + segment, failed);
    }
  }
}
