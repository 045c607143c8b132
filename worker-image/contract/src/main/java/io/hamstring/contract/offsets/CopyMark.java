package io.hamstring.contract.offsets;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The part of an offset's metadata that says where a restore can begin: no key of the store has its
 * last record before this offset of the changelog. Later writes and compaction keep that true.
 * Earlier releases ignore the mark, and drop it with their first commit.
 */
public record CopyMark(String changelogId, long offset) {

  private static final Pattern FORMAT = Pattern.compile("([^:]+):(\\d{1,18})");

  static Optional<CopyMark> in(MetadataFields fields) {
    return fields
        .match(MetadataKey.COPY, FORMAT)
        .map(found -> new CopyMark(found.group(1), Long.parseLong(found.group(2))));
  }

  public String appendTo(String metadata) {
    return MetadataFields.append(metadata, MetadataKey.COPY, changelogId + ":" + offset);
  }
}
