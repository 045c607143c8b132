package io.hamstring.stage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * Encodes a timer's key and name so that the unsigned bytes sort by key and then by name. Each zero
 * byte of the key is followed by a one, and two zero bytes end the key. The format is stored in
 * changelogs, so it must not change.
 */
final class TimerIds {

  private TimerIds() {}

  static byte[] of(byte[] key, String name) {
    Objects.requireNonNull(key, "the key of a timer is null; does the record have a key?");
    if (name == null || name.isEmpty()) {
      throw new IllegalArgumentException("a timer requires a name, such as \"timeout\"");
    }
    var nameBytes = name.getBytes(UTF_8);
    var id = ByteBuffer.allocate(2 * key.length + 2 + nameBytes.length);
    for (byte next : key) {
      id.put(next);
      if (next == 0) {
        id.put((byte) 1);
      }
    }
    id.putShort((short) 0).put(nameBytes);
    return Arrays.copyOf(id.array(), id.position());
  }

  static PendingTimer decode(byte[] id, long time, long offset) {
    var key = new byte[id.length];
    int length = 0;
    int at = 0;
    while (id[at] != 0 || id[at + 1] != 0) {
      key[length++] = id[at];
      at += id[at] == 0 ? 2 : 1;
    }
    var name = new String(id, at + 2, id.length - at - 2, UTF_8);
    return new PendingTimer(Arrays.copyOf(key, length), name, time, offset);
  }
}
