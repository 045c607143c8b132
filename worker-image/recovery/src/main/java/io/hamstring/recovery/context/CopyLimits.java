package io.hamstring.recovery.context;

/**
 * Controls when and how fast a store is copied into its changelog to shorten later restores.
 *
 * @param spareBytes a copy is due when a restore would read this many bytes plus {@code
 *     storeFactor} times the store size
 * @param storeFactor the multiple of the store size in that threshold
 * @param sliceBytes the bytes that one transaction can copy. A transaction with state changes can
 *     copy more.
 */
public record CopyLimits(long spareBytes, int storeFactor, long sliceBytes) {

  /**
   * The default limits. During a copy, the changelog grows by up to another three times the store
   * size.
   */
  public static final CopyLimits DEFAULT = new CopyLimits(1 << 20, 3, 128 << 10);
}
