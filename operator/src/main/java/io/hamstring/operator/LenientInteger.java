package io.hamstring.operator;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import io.fabric8.kubernetes.model.jackson.GoIntegerDeserializer;
import java.io.IOException;

/**
 * Reads an integer that does not fit in 32 bits as null, because the status can store 64-bit
 * values.
 */
final class LenientInteger extends GoIntegerDeserializer {

  private static final long serialVersionUID = 1L;

  @Override
  public Integer deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    var number = parser.currentToken().isNumeric() ? parser.getNumberValue().doubleValue() : 0;
    return number < Integer.MIN_VALUE || number > Integer.MAX_VALUE
        ? null
        : super.deserialize(parser, context);
  }
}
