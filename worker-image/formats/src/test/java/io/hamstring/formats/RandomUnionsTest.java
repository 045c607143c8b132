package io.hamstring.formats;

import static io.hamstring.contract.settings.FormatSettings.Mapping.V1;
import static io.hamstring.formats.RegistryStage.framed;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Avro's own writer encodes random values of random schemas, before and after an edit. A stage that
 * makes the same edit in JSON must give the same bytes.
 */
class RandomUnionsTest {

  private static final int SEEDS = Integer.getInteger("hamstring.formats.seeds", 100);
  private static final long BEFORE = 424_242;
  private static final long AFTER = 515_151;
  private static final List<Type> SCALARS =
      List.of(
          Type.NULL,
          Type.BOOLEAN,
          Type.INT,
          Type.LONG,
          Type.FLOAT,
          Type.DOUBLE,
          Type.STRING,
          Type.BYTES);

  @AutoClose private final RegistryStage stage = new RegistryStage();
  private Random random;
  private int names;
  private Schema number;

  /** The first mapping knows only unchanged values, so its edit is outside of all unions. */
  @ParameterizedTest
  @EnumSource(Mapping.class)
  void noTypeChangesWhenAStageEditsOneField(Mapping mapping) throws Exception {
    number = Schema.create(Type.LONG);
    if (mapping != V1) {
      number = Schema.createUnion(Schema.create(Type.INT), number);
    }
    for (int seed = 0; seed < SEEDS; seed++) {
      random = new Random(seed);
      var schema = record(List.of(union(3), type(3)));
      int id = stage.registry.add("AVRO", schema.toString());
      for (int i = 0; i < 5; i++) {
        var records = new ArrayList<GenericData.Record>();
        var value = value(schema, records);
        var edited = records.get(mapping == V1 ? 0 : random.nextInt(records.size()));
        edited.put("n", BEFORE);
        var input = framed(id, encoded(schema, value));
        edited.put("n", AFTER);

        var output =
            stage.edit(
                mapping,
                input,
                id,
                text ->
                    Json.line(text)
                        .orElseThrow()
                        .toPrettyString()
                        .replace("" + BEFORE, "" + AFTER));

        assertThat(output)
            .as("seed %d: %s", seed, value)
            .isEqualTo(framed(id, encoded(schema, value)));
      }
    }
  }

  private Schema type(int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(6)) {
      case 0 -> Schema.create(any(SCALARS));
      case 1 -> Schema.createArray(type(depth - 1));
      case 2 -> Schema.createMap(type(depth - 1));
      case 3 -> record(List.of(type(depth - 1)));
      default -> union(depth);
    };
  }

  /** Its records have the same fields, or the first of them. */
  private Schema union(int depth) {
    var fields = List.of(type(depth - 1), type(depth - 1));
    var branches = new ArrayList<Schema>();
    SCALARS.forEach(scalar -> branches.add(Schema.create(scalar)));
    branches.add(Schema.createEnum("E" + names++, null, null, List.of("AAAA")));
    branches.add(Schema.createMap(random.nextBoolean() ? Schema.create(Type.LONG) : fields.get(0)));
    branches.add(Schema.createArray(fields.get(0)));
    branches.removeIf(branch -> random.nextInt(3) > 0);
    for (int records = 1 + random.nextInt(4); records > 0; records--) {
      branches.add(record(fields.subList(0, random.nextInt(3))));
    }
    Collections.shuffle(branches, random);
    return Schema.createUnion(branches);
  }

  private Schema record(List<Schema> types) {

    var fields = new ArrayList<>(List.of(new Schema.Field("n", number)));
    types.forEach(type -> fields.add(new Schema.Field("f" + fields.size(), type)));
    return Schema.createRecord("R" + names++, null, "events", false, fields);
  }

  /** Values of different types look the same in JSON. */
  private Object value(Schema schema, List<GenericData.Record> records) {
    return switch (schema.getType()) {
      case BOOLEAN -> random.nextBoolean();
      case INT -> random.nextInt(2);
      case LONG -> (long) random.nextInt(2);
      case FLOAT -> any(List.of(1f, 0.1f, Float.NaN));
      case DOUBLE -> any(List.of(1d, 0.1, Double.NaN));
      case STRING -> any(List.of("AAAA", "1", "NaN"));
      case BYTES -> ByteBuffer.allocate(3);
      case ENUM -> new GenericData.EnumSymbol(schema, "AAAA");
      case UNION -> value(any(schema.getTypes()), records);
      case ARRAY ->
          Stream.generate(() -> value(schema.getElementType(), records))
              .limit(random.nextInt(4))
              .toList();
      case MAP ->
          Collections.singletonMap(
              any(List.of("n", "@type")), value(schema.getValueType(), records));
      case RECORD -> {
        var record = new GenericData.Record(schema);
        records.add(record);
        schema
            .getFields()
            .forEach(field -> record.put(field.pos(), value(field.schema(), records)));
        yield record;
      }
      default -> null;
    };
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static byte[] encoded(Schema schema, Object value) throws IOException {
    var bytes = new ByteArrayOutputStream();
    new GenericDatumWriter<>(schema)
        .write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
    return bytes.toByteArray();
  }
}
