package io.hamstring.formats.codec;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.SchemaSource;

/**
 * The entry point of this package, which is loaded by the class loader of the isolated libraries.
 */
public final class Codecs implements Codec.Factory {

  @Override
  public Codec create(SchemaSource source, Mapping mapping) {
    return switch (source.type()) {
      case SchemaSource.AVRO -> new AvroCodec(source, mapping);
      case SchemaSource.PROTOBUF -> new ProtobufCodec(source, mapping);
      case SchemaSource.JSON -> new JsonSchemaCodec(source, mapping);
      default -> throw new IllegalArgumentException("its type " + source.type() + " is unknown");
    };
  }
}
