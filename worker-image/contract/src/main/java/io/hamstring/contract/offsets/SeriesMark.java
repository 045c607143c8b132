package io.hamstring.contract.offsets;

/**
 * The part of the offset metadata that enforces {@code onPoison.maxConsecutive}.
 *
 * @param count the number of consecutive records that were dead-lettered or skipped just before the
 *     offset
 * @param limited the latest program version that reached the limit, as {@code <version>:<limit>}.
 *     Empty if none did, or once that version has processed a record successfully.
 */
public record SeriesMark(int count, String limited) {

  public static final SeriesMark NONE = new SeriesMark(0, "");
}
