package io.hamstring.contract.offsets;

/**
 * What an offset says about {@code onPoison.maxConsecutive}.
 *
 * @param count how many records in a row were given up before the offset
 * @param limited {@code <version>:<limit>} of the latest program that has reached its limit, until
 *     it succeeds itself; otherwise empty
 */
public record SeriesMark(int count, String limited) {

  public static final SeriesMark NONE = new SeriesMark(0, "");
}
