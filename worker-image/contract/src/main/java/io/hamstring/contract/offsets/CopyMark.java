package io.hamstring.contract.offsets;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The part of the offset metadata that tells a restore where to start reading the changelog. The
 * latest record of every key in the store is at or after this changelog offset, which remains true
 * after later writes and compaction. Earlier releases ignore the mark, and drop it with their first
 * commit.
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
