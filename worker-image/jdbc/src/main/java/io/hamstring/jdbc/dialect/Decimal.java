package io.hamstring.jdbc.dialect;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.math.BigDecimal;

/**
 * A JSON number that is not a {@code long}.
 *
 * @param hasExponent whether the JSON text had an exponent
 */
public record Decimal(BigDecimal value, boolean hasExponent) {

  /**
   * The largest scale at which a number with an exponent is expanded, because a short text such as
   * 1e999999999 would exhaust the heap.
   */
  private static final int MAX_EXPANDED_SCALE = 1_000;

  /** Reads the parser's current token. */
  public static Decimal of(JsonParser json) throws IOException {
    var text = json.getText();
    return new Decimal(json.getDecimalValue(), text.indexOf('e') >= 0 || text.indexOf('E') >= 0);
  }

  /**
   * Whether the number can safely be passed to a driver as a {@link BigDecimal}. Some drivers write
   * out all digits, which would exhaust the heap for a huge exponent.
   */
  boolean isExpandable() {
    return !hasExponent || Math.abs((long) value.scale()) <= MAX_EXPANDED_SCALE;
  }

  /**
   * Formats the number with an exponent only if the JSON had one, whereas {@link BigDecimal} prints
   * 0.00000000 as 0E-8.
   */
  @Override
  public String toString() {
    return hasExponent ? value.toString() : value.toPlainString();
  }
}
