package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Passes one JSON document to Avro's encoder. Not thread-safe. */
final class AvroWriter {

  /**
   * The maximum number of union branches that may fail to match in one document. With nested
   * unions, the number of attempts can double with each level.
   */
  private static final int MAX_FAILED_BRANCHES = 100_000;

  private final AvroRules rules;
  private final AvroUnions unions;
  private final OutputPath path;
  private int failedBranches;

  /**
   * The nesting depth of union branches that are currently being tried. While it is above 0, an
   * unknown field rules out the branch even if the field is null.
   */
  private int openAttempts;

  private AvroWriter(AvroRules rules, OutputPath path) {
    this.rules = rules;
    this.path = path;
    unions = new AvroUnions(rules);
  }

  static byte[] write(Schema schema, AvroRules rules, JsonNode json, Original original)
      throws MismatchException {
    var path = new OutputPath(json, original);
    var output = new ByteArrayOutputStream();
    try {
      new AvroWriter(rules, path).write(schema, json, encoder(output));
    } catch (IOException | AvroRuntimeException invalid) {
      throw path.pointer().mismatch(String.valueOf(invalid.getMessage()));
    }
    return output.toByteArray();
  }

  private static BinaryEncoder encoder(OutputStream output) {
    return EncoderFactory.get().directBinaryEncoder(output, null);
  }

  private void write(Schema schema, JsonNode json, BinaryEncoder avro) throws IOException {
    if (schema.isUnion()) {
      union(schema, json, avro);
    } else if (!unions.hasKindOf(schema, json)) {
      throw unexpected(json, unions.describe(List.of(schema)));
    } else if (json.isArray()) {
      array(schema.getElementType(), json, avro);
    } else if (schema.getType() == Type.MAP) {
      map(schema.getValueType(), json, avro);
    } else if (json.isObject()) {
      record(schema, json, avro);
    } else {
      AvroScalars.write(schema, unions.meaningFor(schema, json), json, avro);
    }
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

  private void union(Schema union, JsonNode json, BinaryEncoder avro) throws IOException {
    var candidates = unions.candidates(union, json);
    if (candidates.isEmpty()) {
      throw unexpected(json, unions.describe(union.getTypes()));
    }
    var known = candidates.size() == 1 ? candidates.getFirst() : knownObject(candidates, json);
    if (known != null) {
      branch(union, known, json, avro);
    } else if (json.isObject() && AvroUnions.hasSeveralRecords(union)) {
      avro.writeFixed(onlyFit(union, candidates, json));
    } else {
      avro.writeFixed(firstFit(union, candidates, json));
    }
  }

  private void branch(Schema union, Schema branch, JsonNode json, BinaryEncoder avro)
      throws IOException {
    avro.writeIndex(union.getIndexNamed(branch.getFullName()));
    write(branch, json, avro);
  }

  /**
   * Returns the union branch for a JSON object if it is known without trying each branch, and
   * otherwise null. The branch is known if the object specifies it in {@code @type}, or if the
   * object is unchanged from the input. No other branch is then tried, even if the object does not
   * fit.
   */
  private Schema knownObject(List<Schema> candidates, JsonNode json) throws IOException {
    if (!json.isObject()) {
      return null;
    }
    // In a map, "@type" is an ordinary entry.
    if (rules == AvroRules.SECOND
        && json.has(AvroUnions.TYPE)
        && (candidates.stream().allMatch(AvroUnions::canBeNamed)
            || path.origin().map(origin -> AvroUnions.canBeNamed(origin.type())).orElse(true))) {
      return named(candidates, json.get(AvroUnions.TYPE).asText())
          .orElseThrow(() -> otherType(candidates));
    }
    return path.origin()
        .filter(OutputPath.Origin::isUnchanged)
        .flatMap(origin -> named(candidates, origin.type().getFullName()))
        .orElse(null);
  }

  private static Optional<Schema> named(List<Schema> types, String name) {
    return types.stream()
        .filter(type -> AvroUnions.hasName(type, name))
        .min(Comparator.comparing(type -> !type.getFullName().equals(name)));
  }

  private IOException otherType(List<Schema> types) {
    path.enter(AvroUnions.TYPE);
    return new IOException(
        "it names another type than " + unions.describe(types) + "; change or remove it");
  }

  private byte[] onlyFit(Schema union, List<Schema> candidates, JsonNode json) throws IOException {
    var fits = new LinkedHashMap<Schema, byte[]>();
    for (var branch : candidates) {
      attempt(union, branch, json).ifPresent(bytes -> fits.put(branch, bytes));
    }
    // With mapping v2, an object that fits both a map and a record becomes a map only if the input
    // value was a map. A stage cannot select the map with "@type", because maps have no such
    // member.
    var map = named(List.copyOf(fits.keySet()), Type.MAP.getName());
    if (rules == AvroRules.SECOND && fits.size() > 1 && map.isPresent()) {
      countFailedBranch();
      var bytes = fits.remove(map.get());
      if (path.origin().filter(origin -> origin.type().getType() == Type.MAP).isPresent()) {
        return bytes;
      }
    }
    if (fits.size() == 1) {
      return fits.values().iterator().next();
    }
    var remedy =
        rules == AvroRules.SECOND ? "; name its record in the member " + AvroUnions.TYPE : "";
    if (fits.isEmpty()) {
      throw new IOException("it fits none of " + unions.describe(candidates) + remedy);
    }
    // Throw an unchecked exception, so that an outer union does not handle the ambiguity like a
    // mismatch and try another branch.
    throw new AvroRuntimeException(
        "it could be " + unions.describe(List.copyOf(fits.keySet())) + remedy);
  }

  /**
   * Writes the first branch that fits, trying the input's branch first. If none fits, the last
   * branch's error is reported.
   */
  private byte[] firstFit(Schema union, List<Schema> candidates, JsonNode json) throws IOException {
    var ordered = new ArrayList<>(candidates);
    path.origin()
        .flatMap(
            origin ->
                named(candidates, origin.type().getFullName())
                    .filter(
                        branch ->
                            AvroMeaning.of(branch, rules) == AvroMeaning.of(origin.type(), rules))
                    .filter(
                        branch ->
                            origin.isUnchanged()
                                || rules == AvroRules.SECOND && unions.keeps(branch, json)))
        .ifPresent(branch -> ordered.sort(Comparator.comparing(other -> other != branch)));
    for (var branch : ordered.subList(0, ordered.size() - 1)) {
      var bytes = attempt(union, branch, json);
      if (bytes.isPresent()) {
        return bytes.get();
      }
    }
    return exactly(union, ordered.getLast(), json);
  }

  /** The value encoded in this branch, or empty if it does not fit. */
  private Optional<byte[]> attempt(Schema union, Schema branch, JsonNode json) throws IOException {
    int depth = path.depth();
    try {
      return Optional.of(exactly(union, branch, json));
    } catch (IOException misfit) {
      countFailedBranch();
      path.returnTo(depth);
      return Optional.empty();
    }
  }

  private void countFailedBranch() throws IOException {
    if (++failedBranches > MAX_FAILED_BRANCHES) {
      throw new IOException("more than " + MAX_FAILED_BRANCHES + " branches of unions do not fit");
    }
  }

  private byte[] exactly(Schema union, Schema branch, JsonNode json) throws IOException {
    var output = new ByteArrayOutputStream();
    openAttempts++;
    try {
      branch(union, branch, json, encoder(output));
    } finally {
      openAttempts--;
    }
    return output.toByteArray();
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
      path.enterEntry(entry.getKey());
      write(values, entry.getValue(), avro);
      path.returnTo(path.depth() - 1);
    }
    avro.writeMapEnd();
  }

  private void record(Schema schema, JsonNode json, BinaryEncoder avro) throws IOException {
    for (var property : json.properties()) {
      if (schema.getField(property.getKey()) == null) {
        skipUnknown(schema, property.getKey(), property.getValue());
      }
    }
    for (var field : schema.getFields()) {
      var value = json.get(field.name());
      if (value != null) {
        writeAt(field.name(), field.schema(), value, avro);
      } else {
        path.enter(field.name());
        missing(field, avro);
        path.returnTo(path.depth() - 1);
      }
    }
  }

  private void skipUnknown(Schema record, String name, JsonNode value) throws IOException {
    if (rules == AvroRules.SECOND && AvroUnions.TYPE.equals(name)) {
      if (!AvroUnions.hasName(record, value.asText())) {
        throw otherType(List.of(record));
      }
    } else if (!value.isNull() || openAttempts > 0) {
      path.enter(name);
      throw new IOException("the record " + record.getFullName() + " has no such field");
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

  /** Writes a nested value. After a failure, the path remains at the field that caused it. */
  private void writeAt(Object step, Schema schema, JsonNode json, BinaryEncoder avro)
      throws IOException {
    path.enter(step);
    write(schema, json, avro);
    path.returnTo(path.depth() - 1);
  }
}
