package io.hamstring.kafka.membership;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the restarts of a pod's worker in a file that survives a container restart. It also
 * remembers for which restarts the open transactions and group memberships have been cleaned up.
 * Not thread-safe.
 *
 * <p>The number also rises when the producer was fenced, because the operator may fence the old IDs
 * again. It stays if it cannot be stored, and after a commit without an answer: only the same ID
 * can find out whether that commit succeeded.
 */
public final class RestartCounter {

  private static final Logger LOG = LoggerFactory.getLogger(RestartCounter.class);

  private static final String FILE = "boot";
  private static final Pattern CONTENT =
      Pattern.compile("boot ([0-9]{1,15})\nsettled ([0-9]{1,15})\n");

  // A pod that crashes for one hour restarts about this often. Anything older has timed out at the
  // brokers.
  private static final int MAX_RESTARTS_TO_CLEAN_UP = 100;

  private final Path folder;
  private long current;
  private long cleanedUpTo;

  private RestartCounter(Path folder, long current, long cleanedUpTo) {
    this.folder = folder;
    this.current = current;
    this.cleanedUpTo = cleanedUpTo;
  }

  /**
   * Counts this restart and returns after the number is on disk. If the file is damaged, the count
   * continues from the current time in seconds since 1970, which is higher than any number used so
   * far.
   *
   * @throws IOException if the folder cannot be written; two restarts would then use the same
   *     client ids
   */
  public static RestartCounter openAndIncrement(Path folder, Instant now) throws IOException {
    Files.createDirectories(folder);
    var count = readAndIncrement(folder, now);
    count.write();
    return count;
  }

  /**
   * Counts another restart of the same process, as durably as {@link #openAndIncrement(Path,
   * Instant)}.
   *
   * @throws IOException if the folder cannot be written; the count is then unchanged
   */
  public void increment() throws IOException {
    current++;
    try {
      write();
    } catch (IOException failure) {
      current--;
      throw failure;
    }
  }

  public Path folder() {
    return folder;
  }

  /** The number of this restart, from 1. */
  public long current() {
    return current;
  }

  /**
   * The earlier restarts whose transactions and memberships are not yet cleaned up, in ascending
   * order.
   */
  public List<Long> restartsToCleanUp() {
    return LongStream.range(Math.max(cleanedUpTo + 1, current - MAX_RESTARTS_TO_CLEAN_UP), current)
        .boxed()
        .toList();
  }

  /** Records that everything left by earlier restarts is cleaned up. */
  public void markCleanedUp() {
    if (cleanedUpTo == current - 1) {
      return;
    }
    cleanedUpTo = current - 1;
    try {
      write();
    } catch (IOException failure) {
      // The next restart repeats the cleanup, which is harmless.
      LOG.warn(
          "cannot write the restart counter in {}; no action is required, and the only"
              + " effect is that cleanup runs again at the next restart: {}",
          folder,
          failure.toString());
    }
  }

  private static RestartCounter readAndIncrement(Path folder, Instant now) throws IOException {
    try {
      var content = Files.readString(folder.resolve(FILE), StandardCharsets.UTF_8);
      var matcher = CONTENT.matcher(content);
      if (matcher.matches()) {
        return new RestartCounter(
            folder, Long.parseLong(matcher.group(1)) + 1, Long.parseLong(matcher.group(2)));
      }
    } catch (NoSuchFileException first) {
      return new RestartCounter(folder, 1, 0);
    } catch (java.nio.charset.CharacterCodingException unreadable) {
      LOG.debug("{} is not a text file", folder.resolve(FILE), unreadable);
    }
    long current = now.getEpochSecond();
    LOG.warn(
        "the restart counter file {} is corrupt; the counter was reset to {} and no action"
            + " is required",
        folder.resolve(FILE),
        current);
    return new RestartCounter(folder, current, current - 1);
  }

  private void write() throws IOException {
    var next = folder.resolve(FILE + ".next");
    var content = "boot " + current + "\nsettled " + cleanedUpTo + "\n";
    Files.writeString(
        next,
        content,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
    Files.move(
        next,
        folder.resolve(FILE),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
    try (var directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }
}
