package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.hamstring.formats.schema.MismatchException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Passes one JSON document to Avro's encoder. Not thread-safe. */
final class AvroWriter {

  /** Unions within unions can need a number of attempts that doubles with each level. */
  private static final int MAX_FAILED_BRANCHES = 100_000;

  private final List<Object> path = new ArrayList<>();
  private int failedBranches;

  void write(Schema schema, JsonNode json, OutputStream output) throws MismatchException {
    try {
      write(schema, json, encoder(output));
    } catch (IOException | AvroRuntimeException invalid) {
      var pointer = path.stream().map(step -> "/" + step).collect(Collectors.joining());
      throw BoundedJson.mismatch(pointer, invalid.getMessage());
    }
  }

  private static BinaryEncoder encoder(OutputStream output) {
    return EncoderFactory.get().directBinaryEncoder(output, null);
  }

  private void write(Schema schema, JsonNode json, BinaryEncoder avro) throws IOException {
    if (schema.isUnion()) {
      union(schema, json, avro);
    } else if (!hasKindOf(schema, json)) {
      throw unexpected(json, AvroScalars.describe(schema));
    } else if (json.isArray()) {
      array(schema.getElementType(), json, avro);
    } else if (schema.getType() == Type.MAP) {
      map(schema.getValueType(), json, avro);
    } else if (json.isObject()) {
      record(schema, json, avro);
    } else {
      AvroScalars.write(schema, json, avro);
    }
  }

  private static boolean hasKindOf(Schema schema, JsonNode json) {
    if (AvroMeaning.of(schema) != AvroMeaning.PLAIN) {
      return json.isTextual() || json.isNumber();
    }
    return switch (schema.getType()) {
      case NULL -> json.isNull();
      case BOOLEAN -> json.isBoolean();
      case INT -> json.isNumber();
      case LONG, FLOAT, DOUBLE -> json.isNumber() || json.isTextual();
      case STRING, ENUM, BYTES, FIXED -> json.isTextual();
      case ARRAY -> json.isArray();
      case MAP, RECORD -> json.isObject();
      case UNION -> false;
    };
  }

  private static IOException unexpected(JsonNode json, String expected) {
    var kind =
        switch (json.getNodeType()) {
          case NULL -> "null";
          case BOOLEAN -> "a boolean";
          case NUMBER -> "a number";
          case ARRAY -> "an array";
          case OBJECT -> "an object";
          default -> "a string";
        };
    return new IOException("it is " + kind + ", but the schema has " + expected);
  }

  /** Takes the first branch that fits, among those that keep the value best. */
  private void union(Schema schema, JsonNode json, BinaryEncoder avro) throws IOException {
    var branches = schema.getTypes();
    var candidates =
        branches.stream()
            .filter(branch -> hasKindOf(branch, json))
            .sorted(Comparator.comparingInt(branch -> rank(branch, json)))
            .toList();
    if (candidates.isEmpty()) {
      throw unexpected(
          json, branches.stream().map(AvroScalars::describe).collect(Collectors.joining(" or ")));
    }
    for (var branch : candidates.subList(0, candidates.size() - 1)) {
      var bytes = attempt(branch, json);
      if (bytes != null) {
        avro.writeIndex(schema.getIndexNamed(branch.getFullName()));
        avro.writeFixed(bytes);
        return;
      }
    }
    var last = candidates.get(candidates.size() - 1);
    avro.writeIndex(schema.getIndexNamed(last.getFullName()));
    write(last, json, avro);
  }

  private static int rank(Schema branch, JsonNode json) {
    if (AvroMeaning.of(branch) != AvroMeaning.PLAIN) {
      return AvroMeaning.of(branch) == AvroMeaning.TIME && json.isTextual() ? 0 : 1;
    }
    return switch (branch.getType()) {
      case LONG -> json.isNumber() ? 0 : 2;
      case DOUBLE -> 3;
      case FLOAT -> 4;
      case BYTES, FIXED -> 5;
      default -> 0;
    };
  }

  /** The value in this branch, or null if it does not fit. */
  private byte[] attempt(Schema branch, JsonNode json) throws IOException {
    int depth = path.size();
    var output = new ByteArrayOutputStream();
    try {
      write(branch, json, encoder(output));
      return output.toByteArray();
    } catch (IOException misfit) {
      if (++failedBranches > MAX_FAILED_BRANCHES) {
        throw new IOException(
            "more than " + MAX_FAILED_BRANCHES + " branches of unions do not fit", misfit);
      }
      path.subList(depth, path.size()).clear();
      return null;
    }
  }

  private void array(Schema items, JsonNode json, BinaryEncoder avro) throws IOException {
    avro.writeArrayStart();
    avro.setItemCount(json.size());
    for (int i = 0; i < json.size(); i++) {
      avro.startItem();
      writeAt(i, items, json.get(i), avro);
    }
    avro.writeArrayEnd();
  }

  private void map(Schema values, JsonNode json, BinaryEncoder avro) throws IOException {
    avro.writeMapStart();
    avro.setItemCount(json.size());
    for (var entry : json.properties()) {
      avro.startItem();
      AvroScalars.writeString(entry.getKey(), avro);
      writeAt(entry.getKey(), values, entry.getValue(), avro);
    }
    avro.writeMapEnd();
  }

  private void record(Schema schema, JsonNode json, BinaryEncoder avro) throws IOException {
    for (var property : json.properties()) {
      if (schema.getField(property.getKey()) == null) {
        path.add(property.getKey());
        throw new IOException("the record " + schema.getFullName() + " has no such field");
      }
    }
    for (var field : schema.getFields()) {
      var value = json.get(field.name());
      if (value != null) {
        writeAt(field.name(), field.schema(), value, avro);
      } else {
        path.add(field.name());
        missing(field, avro);
        path.remove(path.size() - 1);
      }
    }
  }

  private void missing(Schema.Field field, BinaryEncoder avro) throws IOException {
    if (field.hasDefaultValue()) {
      new GenericDatumWriter<>(field.schema())
          .write(GenericData.get().getDefaultValue(field), avro);
    } else if (field.schema().isNullable()) {
      write(field.schema(), NullNode.getInstance(), avro);
    } else {
      throw new IOException("it is missing, and the schema has no default");
    }
  }

  /** After a failure, the path stays at the field that has caused it. */
  private void writeAt(Object step, Schema schema, JsonNode json, BinaryEncoder avro)
      throws IOException {
    path.add(step);
    write(schema, json, avro);
    path.remove(path.size() - 1);
  }
}
