package io.hamstring.kafka.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The state directory of one application instance. It is locked while the instance runs, so that
 * two instances never use the same client IDs.
 *
 * @param id a unique and stable base for the client IDs, ending with a hash of the group
 */
public record InstanceFolder(Path path, String id, FileChannel lock) implements AutoCloseable {

  /**
   * The directories locked by this process. A lock file is never opened twice, because closing any
   * channel of a file releases the whole process's lock.
   */
  private static final Set<Path> OPEN_FOLDERS = ConcurrentHashMap.newKeySet();

  private static final String GROUP_SEPARATOR = "-group-";

  /**
   * Opens and locks {@code chosen}, or if it is null, the first temporary directory that no other
   * instance of the group uses.
   */
  public static InstanceFolder open(Path chosen, String group) throws IOException {
    if (chosen != null) {
      var folder = tryLock(chosen, group);
      if (folder == null) {
        throw new IOException(
            chosen + " is used by another instance; give each instance a folder of its own");
      }
      return folder;
    }
    var user = System.getProperty("user.name");
    var name = group.replaceAll("[^A-Za-z0-9.-]", "_");
    var parent = Path.of(System.getProperty("java.io.tmpdir"), "hamstring-" + user, name);
    for (int number = 1; ; number++) {
      var folder = tryLock(parent.resolve(String.valueOf(number)), group);
      if (folder != null) {
        return folder;
      }
    }
  }

  private static InstanceFolder tryLock(Path given, String group) throws IOException {
    var path = Files.createDirectories(given).toRealPath();
    if (!OPEN_FOLDERS.add(path)) {
      return null;
    }
    FileChannel channel = null;
    InstanceFolder folder = null;
    try {
      channel =
          FileChannel.open(
              path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() != null) {
        folder = new InstanceFolder(path, readOrCreateId(path.resolve("id"), group), channel);
      }
      return folder;
    } catch (OverlappingFileLockException otherClassLoader) {
      return null;
    } finally {
      if (folder == null) {
        if (channel != null) {
          channel.close();
        }
        OPEN_FOLDERS.remove(path);
      }
    }
  }

  /**
   * Reads the instance ID, and replaces it if it is missing or belongs to another group. An ID from
   * an earlier release has no group suffix, and is kept.
   */
  private static String readOrCreateId(Path file, String group) throws IOException {
    var id = Files.exists(file) ? Files.readString(file).strip() : null;
    if (id == null || (id.contains(GROUP_SEPARATOR) && !belongsTo(id, group))) {
      id = UUID.randomUUID() + suffixOf(group);
      Files.writeString(file, id);
    }
    return id;
  }

  /** Whether an ID is known to belong to an instance of this group. */
  static boolean belongsTo(String id, String group) {
    return id.endsWith(suffixOf(group));
  }

  private static String suffixOf(String group) {
    var hash = UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8));
    return GROUP_SEPARATOR + Long.toHexString(hash.getLeastSignificantBits());
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unlock " + path, e);
    } finally {
      OPEN_FOLDERS.remove(path);
    }
  }
}
