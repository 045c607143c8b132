package io.hamstring.contract.offsets;

/**
 * The part of the offset metadata that enforces {@code onPoison.maxConsecutive}.
 *
 * @param count the number of consecutive records that were given up just before the offset
 * @param limited {@code <version>:<limit>} of the latest program version that reached its limit,
 *     until that version processes a record successfully; otherwise empty
 */
public record SeriesMark(int count, String limited) {

  public static final SeriesMark NONE = new SeriesMark(0, "");
}
