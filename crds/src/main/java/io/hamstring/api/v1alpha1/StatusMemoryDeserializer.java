package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;

/**
 * Reads {@code status.memory} as a string. The first version of the CRD defined this field as an
 * object. Such an object is read as null, because the API server prunes its content.
 */
final class StatusMemoryDeserializer extends JsonDeserializer<String> {

  @Override
  public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    return context.readTree(parser).textValue();
  }
}
