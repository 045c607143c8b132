package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;

/**
 * Reads {@code status.memory}, which is an object in resources stored under the first CRD. The API
 * server prunes the content of that object, so it is read as null.
 */
final class StatusMemoryDeserializer extends JsonDeserializer<String> {

  @Override
  public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    return context.readTree(parser).textValue();
  }
}
