package io.hamstring.formats.codec;

import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.SchemaSource;

/** The entry to this package, which is loaded together with the isolated libraries. */
public final class Codecs implements Codec.Factory {

  @Override
  public Codec create(SchemaSource source) {
    return switch (source.type()) {
      case SchemaSource.AVRO -> new AvroCodec(source);
      case SchemaSource.PROTOBUF -> new ProtobufCodec(source);
      case SchemaSource.JSON -> new JsonSchemaCodec(source);
      default -> throw new IllegalArgumentException("its type " + source.type() + " is unknown");
    };
  }
}
