package io.hamstring.contract.offsets;

import java.util.List;

/**
 * The part of an offset's metadata from which the next owner learns of a crash.
 *
 * @param owner the process that works on the partition; empty after it has left in order
 * @param crashes how many owners in a row have ended without leaving, near this offset
 * @param failedAttempts how many of them processed nothing but the next record
 * @param isAttempting whether the owner processes nothing but this record now
 * @param recordOffset the offset of this record, or -1
 * @param triedBy the versions of the program that have tried this record
 */
public record CrashMark(
    String owner,
    int crashes,
    int failedAttempts,
    boolean isAttempting,
    long recordOffset,
    List<String> triedBy) {

  public static final CrashMark NONE = new CrashMark("", 0, 0, false, -1);

  /** Creates a mark that names no version. */
  public CrashMark(
      String owner, int crashes, int failedAttempts, boolean isAttempting, long recordOffset) {
    this(owner, crashes, failedAttempts, isAttempting, recordOffset, List.of());
  }
}
