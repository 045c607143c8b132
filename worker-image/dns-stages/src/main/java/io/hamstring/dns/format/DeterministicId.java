package io.hamstring.dns.format;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Creates UUIDs from the id of an input record, so that a replay produces the same ids. HAMSTRING
 * uses random ids, which change on replay.
 */
public final class DeterministicId {

  private DeterministicId() {}

  /** The id for one purpose ({@code role}) of a record. */
  public static String of(String recordId, String role) {
    var name = recordId + '/' + role;
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /**
   * The row id of a batch in the monitoring table {@code batch_tree}: two UUIDs joined by a dash.
   */
  public static String batchRow(String recordId, String role) {
    return of(recordId, role + "/row") + '-' + of(recordId, role + "/batch");
  }
}
