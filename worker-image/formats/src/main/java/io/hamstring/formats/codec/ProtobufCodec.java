package io.hamstring.formats.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.schema.Codec;
import io.hamstring.formats.schema.Decoded;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import io.hamstring.formats.schema.SchemaSource;
import io.hamstring.formats.schema.UnsupportedContentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The codec for a Protobuf message, which is preceded by the message indexes that identify its type
 * within the schema.
 */
final class ProtobufCodec implements Codec {

  /**
   * Limits the nested messages per record, because a two-byte empty message becomes about 200 bytes
   * of objects.
   */
  private static final int MAX_MESSAGES = 50_000;

  private final FileDescriptor file;
  private final Mapping mapping;
  private final boolean allowsExtensions;

  ProtobufCodec(SchemaSource source, Mapping mapping) {
    this.mapping = mapping;
    file = ProtobufFiles.link(source);
    allowsExtensions = allowExtensions(file.getMessageTypes(), new HashSet<>());
  }

  /** Whether one of the types, or a type within them, has an extension range. */
  private static boolean allowExtensions(List<Descriptor> types, Set<Descriptor> seen) {
    for (var type : types) {
      if (seen.add(type)) {
        var fieldTypes =
            type.getFields().stream()
                .filter(field -> field.getType() == FieldDescriptor.Type.MESSAGE)
                .map(FieldDescriptor::getMessageType)
                .toList();
        if (type.isExtendable()
            || allowExtensions(type.getNestedTypes(), seen)
            || allowExtensions(fieldTypes, seen)) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public Decoded toJson(byte[] bytes, int offset) throws MismatchException {
    if (bytes.length - offset > MAX_JSON_BYTES) {
      throw new MismatchException(BoundedJson.tooLarge().getMessage());
    }
    try {
      var message = parse(bytes, offset);
      return new Decoded(
          BoundedJson.write(0, json -> new ProtobufPrinter(json).message(message)),
          message.getDescriptorForType().getFullName());
    } catch (IOException invalid) {
      throw new MismatchException(invalid.getMessage());
    }
  }

  private DynamicMessage parse(byte[] bytes, int offset)
      throws IOException, UnsupportedContentException {
    var input = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
    var type = readType(input);
    int start = offset + input.getTotalBytesRead();
    if (allowsExtensions || bytes.length - start > 2 * MAX_MESSAGES) {
      scan(type, input, 0, 0);
    }
    var parser = DynamicMessage.getDefaultInstance(type).getParserForType();
    return DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes, start, bytes.length - start);
  }

  /** Reads the message indexes. An empty list means the schema's first message. */
  private Descriptor readType(CodedInputStream input) throws IOException {
    int positions = input.readSInt32();
    if (positions < 0) {
      throw new IOException("its list of message indexes has the length " + positions);
    }
    var type = at(file.getMessageTypes(), positions == 0 ? 0 : input.readSInt32());
    for (int i = 1; i < positions; i++) {
      type = at(type.getNestedTypes(), input.readSInt32());
    }
    return type;
  }

  private static Descriptor at(List<Descriptor> types, int index) throws IOException {
    if (index < 0 || index >= types.size()) {
      throw new IOException("the schema has no message with the index " + index);
    }
    return types.get(index);
  }

  /**
   * Checks a message before it is parsed into memory. It must not have too many nested messages, or
   * an extension, which the parser would drop.
   *
   * @param before the number of messages counted so far
   * @return the number of messages, including this one and those within it
   */
  private static int scan(Descriptor type, CodedInputStream input, int depth, int before)
      throws IOException, UnsupportedContentException {
    if (before >= MAX_MESSAGES) {
      throw new IOException("it contains more than " + MAX_MESSAGES + " messages");
    }
    if (depth > MAX_DEPTH) {
      throw new IOException("it is nested more than " + MAX_DEPTH + " levels deep");
    }
    int count = before + 1;
    for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      if (type.isExtensionNumber(number)) {
        throw new UnsupportedContentException(
            "has the Protobuf extension %d of %s, which cannot be converted to JSON"
                .formatted(number, type.getFullName()));
      }
      var field = type.findFieldByNumber(number);
      if (field != null
          && field.getType() == FieldDescriptor.Type.MESSAGE
          && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int limit = input.pushLimit(input.readRawVarint32());
        count = scan(field.getMessageType(), input, depth + 1, count);
        input.popLimit(limit);
      } else {
        input.skipField(tag);
      }
    }
    return count;
  }

  /** Writes the schema's first message from Protobuf's own JSON mapping, for test input. */
  @Override
  public byte[] fromJson(byte[] json, Original original) throws MismatchException {
    if (file.getMessageTypes().isEmpty()) {
      throw new MismatchException("the schema has no message");
    }
    var message = DynamicMessage.newBuilder(file.getMessageTypes().getFirst());
    try {
      JsonFormat.parser().merge(new String(json, UTF_8), message);
    } catch (InvalidProtocolBufferException invalid) {
      throw new MismatchException(invalid.getMessage());
    }
    if (!message.isInitialized()) {
      throw new MismatchException("it lacks " + message.getInitializationErrorString());
    }
    var bytes = message.build().toByteArray();
    return ByteBuffer.allocate(1 + bytes.length).put((byte) 0).put(bytes).array();
  }

  @Override
  public boolean hasTextKeys() {
    return mapping != Mapping.V1 && isWellKnown();
  }

  @Override
  public Optional<String> faultOfFirstMapping(boolean isKey) {
    return isKey && isWellKnown() ? Optional.of(QUOTED_KEYS) : Optional.empty();
  }

  /**
   * Whether the schema defines well-known types such as StringValue or Timestamp, the only messages
   * that can map to plain text.
   */
  private boolean isWellKnown() {
    return "google.protobuf".equals(file.getPackage()) || "google.type".equals(file.getPackage());
  }
}
