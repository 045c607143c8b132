package io.hamstring.contract.offsets;

import java.util.List;

/**
 * The part of the offset metadata from which a partition's next owner detects a crash.
 *
 * @param owner the process that owns the partition; empty after a clean handover
 * @param crashes the number of consecutive owners that exited near this offset without a handover
 * @param failedAttempts how many of those owners exited while processing a single record in
 *     isolation. That record, the partition's next, is suspected of causing the crashes.
 * @param isAttempting whether the current owner is processing the suspected record in isolation
 * @param recordOffset the offset of the suspected record, or -1
 * @param triedBy the program versions that have attempted the suspected record
 * @param timer the ID of a suspected timer, or empty. The attempts then belong to that timer, and
 *     {@code recordOffset} is -1.
 */
public record CrashMark(
    String owner,
    int crashes,
    int failedAttempts,
    boolean isAttempting,
    long recordOffset,
    List<String> triedBy,
    String timer) {

  public static final CrashMark NONE = new CrashMark("", 0, 0, false, -1);

  /** Creates a mark with an empty {@code triedBy} list and without a timer. */
  public CrashMark(
      String owner, int crashes, int failedAttempts, boolean isAttempting, long recordOffset) {
    this(owner, crashes, failedAttempts, isAttempting, recordOffset, List.of(), "");
  }
}
