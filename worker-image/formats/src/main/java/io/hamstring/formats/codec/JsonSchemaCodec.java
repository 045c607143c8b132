package io.hamstring.formats.codec;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.SchemaSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;

/** JSON that is checked against a JSON Schema, and otherwise passed on as it is. */
final class JsonSchemaCodec implements Codec {

  /** The base of relative references. */
  private static final String LOCATION = "registry:/schema";

  private final Schema schema;

  JsonSchemaCodec(SchemaSource source) {
    var config =
        SchemaRegistryConfig.builder()
            .locale(Locale.ENGLISH)
            .formatAssertionsEnabled(false)
            .failFast(true)
            .build();
    var registry =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            builder ->
                builder
                    .schemaRegistryConfig(config)
                    .schemaLoader(loader -> loader.fetchRemoteResources(false))
                    .schemas(address -> textAt(address, source)));
    schema = registry.getSchema(SchemaLocation.of(LOCATION));
    schema.initializeValidators();
  }

  /** A relative name has been resolved against the ID of the schema that uses it. */
  private static String textAt(String address, SchemaSource source) {
    if (LOCATION.equals(address)) {
      return source.text();
    }
    return source.references().stream()
        .filter(
            other ->
                address.equals(other.name())
                    || address.endsWith("/" + other.name().replaceFirst("^(\\.{0,2}/)+", "")))
        .max(Comparator.comparingInt(other -> other.name().length()))
        .map(SchemaSource.Reference::text)
        .orElse(null);
  }

  @Override
  public byte[] toJson(byte[] bytes, int offset) throws MismatchException {
    validate(bytes, offset);
    return Arrays.copyOfRange(bytes, offset, bytes.length);
  }

  @Override
  public byte[] fromJson(byte[] json) throws MismatchException {
    validate(json, 0);
    return json;
  }

  private void validate(byte[] bytes, int offset) throws MismatchException {
    var errors = schema.validate(BoundedJson.read(bytes, offset));
    if (!errors.isEmpty()) {
      var error = errors.get(0);
      throw BoundedJson.mismatch(error.getInstanceLocation().toString(), error.getMessage());
    }
  }

  @Override
  public boolean isString() {
    return "string".equals(schema.getSchemaNode().path("type").textValue());
  }
}
