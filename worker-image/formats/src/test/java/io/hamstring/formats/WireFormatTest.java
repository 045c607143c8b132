package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.formats.RecordedRegistry.Example;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.support.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class WireFormatTest {

  private static final String LIST =
      """
      {"type": "record", "name": "Node", "fields": [{"name": "next", "type": ["null", "Node"]}]}""";
  private static final String TREE = "syntax = 'proto3'; message Tree { repeated Tree parts = 1; }";

  private static RecordedRegistry registry;
  private static SchemaCache schemas;

  @BeforeAll
  static void start() throws IOException {
    registry = new RecordedRegistry();
    schemas = new SchemaCache(new RegistryClient(registry.settings(), null), Duration.ofMinutes(1));
  }

  @AfterAll
  static void stop() {
    schemas.close();
    registry.close();
  }

  private static byte[] framed(int id, String hex) {
    var content = HexFormat.of().parseHex(hex);
    return ByteBuffer.allocate(5 + content.length).put((byte) 0).putInt(id).put(content).array();
  }

  private static String read(byte[] bytes) throws Exception {
    return new String(WireFormat.VALUE.decode(bytes, "in", schemas), UTF_8);
  }

  private static byte[] write(int id, String json) throws Exception {
    return WireFormat.VALUE.encode(json.getBytes(UTF_8), schemas.byId(id));
  }

  /** A record with the field f. Single quotes stand for double ones. */
  private static int avro(String type) {
    var schema = "{'type': 'record', 'name': 'R', 'fields': [{'name': 'f', 'type': %s}]}";
    return registry.add("AVRO", schema.formatted(type).replace('\'', '"'));
  }

  private static String object(String field) {
    return "{\"f\":" + field.replace('\'', '"') + "}";
  }

  static List<Example> examples() {
    return RecordedRegistry.examples();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void readsWhatConfluentsClientHasWritten(Example example) throws Exception {
    assertThat(read(example.value())).isEqualTo(example.json());
    assertThat(new String(WireFormat.KEY.decode(example.key(), "in", schemas), UTF_8))
        .isEqualTo(example.json().split(",")[0] + "}");
  }

  @Test
  void writesTheSameBytesAsConfluentsClient() throws Exception {
    for (var example : examples()) {
      if (!example.topic().equals("visits")) {
        var schema = schemas.byVersion(example.topic() + "-value", "1");
        assertThat(WireFormat.VALUE.encode(example.json().getBytes(UTF_8), schema))
            .isEqualTo(example.value());
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'long'                                                        | feffffffffffffffff01 | 9223372036854775807
          'float'                                                       | cdcccc3d             | 0.1
          'double'                                                      | 000000000000f87f     | 'NaN'
          'string'                                                      | 08f09f9880           | '😀'
          ['bytes', 'string']                                           | 020841414141         | 'AAAA'
          ['null', 'int', 'long']                                       | 048080808010         | 2147483648
          ['float', 'double']                                           | 029a9999999999b93f   | 0.1
          ['long', 'string']                                            | 020231               | '1'
          {'type': 'int', 'logicalType': 'date'}                        | 01                   | '1969-12-31'
          {'type': 'int', 'logicalType': 'date'}                        | c282e602             | '10000-01-01'
          {'type': 'int', 'logicalType': 'date'}                        | f5e457               | '0001-12-31 BC'
          {'type': 'int', 'logicalType': 'time-millis'}                 | d20f                 | '00:00:01.001'
          {'type': 'long', 'logicalType': 'timestamp-millis'}           | 01                   | '1969-12-31T23:59:59.999Z'
          {'type': 'long', 'logicalType': 'local-timestamp-nanos'}      | 02                   | '1970-01-01T00:00:00.000000001'
          {'type': 'int', 'connect.name': 'io.debezium.time.Date'}      | 02                   | '1970-01-02'
          {'type': 'long', 'connect.name': 'io.debezium.time.MicroTime'} | 01                  | '-00:00:00.000001'
          {'type': 'int', 'connect.name': 'io.debezium.time.Time'}      | 80f0b252             | '24:00:00'
          {'type': 'long', 'connect.name': 'io.debezium.time.Timestamp'} | 00                  | '1970-01-01T00:00:00'
          {'type': 'int', 'logicalType': 'unknown'}                     | 02                   | 1
          {'type': 'bytes', 'logicalType': 'decimal', 'precision': 9, 'scale': 8} | 02ff       | -0.00000001
          {'type': 'bytes', 'logicalType': 'big-decimal'}               | 06026404             | 1.00
          {'type': 'fixed', 'name': 'D', 'size': 3, 'logicalType': 'decimal', 'precision': 4, 'scale': 1} | fffff6 | -1.0
          {'type': 'fixed', 'name': 'U', 'size': 16, 'logicalType': 'uuid'} | 123e4567e89b12d3a456426614174000 | '123e4567-e89b-12d3-a456-426614174000'
          {'type': 'record', 'name': 'io.debezium.data.VariableScaleDecimal', 'fields': [{'name': 'scale', 'type': 'int'}, {'name': 'value', 'type': 'bytes'}]} | 04027b | 1.23
          [{'type': 'record', 'name': 'A', 'fields': [{'name': 'a', 'type': 'int'}]}, {'type': 'record', 'name': 'B', 'fields': [{'name': 'b', 'type': 'int'}]}] | 0202 | {'b':1}
          """)
  void anAvroTypeHasOneFormInJson(String type, String hex, String json) throws Exception {
    int id = avro(type);

    assertThat(Json.line(read(framed(id, hex)))).isEqualTo(Json.line(object(json)));
    assertThat(write(id, object(json))).isEqualTo(framed(id, hex));
  }

  @Test
  void debeziumsInfinityStaysInfinity() throws Exception {
    int id = avro("{'type': 'long', 'connect.name': 'io.debezium.time.MicroTimestamp'}");

    assertThat(read(write(id, object("9223372036825200000")))).isEqualTo(object("'infinity'"));
    assertThat(read(write(id, object("'-infinity'")))).isEqualTo(object("'-infinity'"));
  }

  @ParameterizedTest
  @CsvSource({
    "io.debezium.time.MicroTimestamp, 9223372036854775807, infinity",
    "io.debezium.time.MicroTimestamp, -9223372036854775808, -infinity",
    "io.debezium.time.NanoTimestamp, 9223372036854775807, infinity",
    "io.debezium.time.NanoTimestamp, -9223372036854775808, -infinity",
    "io.debezium.time.NanoTimestamp, 9223372036854775000, 2262-04-11T23:47:16.854775"
  })
  void theLimitsOfALongAreInfinityInDebeziumsTimestamps(String type, String number, String text)
      throws Exception {
    int id = avro("{'type': 'long', 'connect.name': '" + type + "'}");

    assertThat(read(write(id, object(number)))).isEqualTo(object("'" + text + "'"));
  }

  @Test
  void infinityInNanosecondsIsWrittenAsDebeziumSendsIt() throws Exception {
    int id = avro("{'type': 'long', 'connect.name': 'io.debezium.time.NanoTimestamp'}");

    assertThat(write(id, object("'infinity'"))).isEqualTo(write(id, object("9223372036854775807")));
  }

  @Test
  void anOutputMayLeaveOutFieldsWithADefaultOrNull() throws Exception {
    var fields =
        "'int', 'default': 7}, {'name': 'g', 'type': ['string', 'null']}, {'name': 'h', 'type':"
            + " {'type': 'array', 'items': 'string'}, 'default': ['a']";

    assertThat(read(write(avro(fields), "{}"))).isEqualTo(object("7,'g':null,'h':['a']"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'int'                                    | {}                 | field /f: it is missing, and the schema has no default
          'int'                                    | {'f': 1, 'g': 2}   | field /g: the record R has no such field
          'int'                                    | {'f': 1.5}         | field /f: it does not fit int
          'int'                                    | {'f': 2147483648}  | field /f: it does not fit int
          'long'                                   | {'f': 1e999999999} | field /f: a decimal has more than 1000 digits
          'float'                                  | {'f': 1e39}        | field /f: it does not fit float
          'string'                                 | {'f': '\\ud800'}   | field /f: a string is not valid Unicode
          ['null', 'string']                       | {'f': 1}           | field /f: it is a number, but the schema has null or string
          {'type': 'array', 'items': 'boolean'}    | {'f': [true, 0]}   | field /f/1: it is a number, but the schema has boolean
          {'type': 'int', 'logicalType': 'date'}   | {'f': '2026-02-30'} | field /f: it does not fit a time such as 1970-01-01
          {'type': 'enum', 'name': 'E', 'symbols': ['A']} | {'f': 'B'}  | field /f: it does not fit the enum [A]
          {'type': 'bytes', 'logicalType': 'decimal', 'precision': 4, 'scale': 2} | {'f': 0.001} | field /f: it does not fit decimal(4, 2)
          {'type': 'bytes', 'logicalType': 'decimal', 'precision': 4, 'scale': 2} | {'f': 100}   | field /f: it does not fit decimal(4, 2)
          'int'                                    | {'f': 1} x         | it is not JSON
          """)
  void anOutputThatDoesNotFitNamesItsField(String type, String json, String reason) {
    assertThatThrownBy(() -> write(avro(type), json.replace('\'', '"')))
        .isInstanceOf(MismatchException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'double'                            | 00         | field /f: the bytes end too early
          'int'                               | 0202       | 1 bytes follow after its end
          'string'                            | feffffff0f | field /f: it claims 2147483647 bytes, but 0 are left
          'string'                            | 02ff       | field /f: a string is not UTF-8
          ['null', 'int']                     | 04         | field /f: the union has no member number 2
          {'type': 'array', 'items': 'null'}  | 80a8d6b907 | larger than 8 MiB as JSON
          {'type': 'array', 'items': 'null'}  | 80a4e80300 | larger than 8 MiB as JSON
          {'type': 'map', 'values': 'null'}   | 80a8d6b907 | the bytes end too early
          {'type': 'bytes', 'logicalType': 'big-decimal'} | 0e0201feffffff0f | a decimal has more than 1000 digits
          """)
  void avroThatDoesNotFitIsTheRecordsFault(String type, String hex, String reason) {
    assertThatThrownBy(() -> read(framed(avro(type), hex)))
        .isInstanceOf(MismatchException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void nestingIsLimitedInEachFormat() throws Exception {
    int list = registry.add("AVRO", LIST);
    int json = registry.add("JSON", "{}");
    var tree = new StringBuilder();
    for (int depth = 0; depth < 60; depth++) {
      tree.insert(0, "0a%02x".formatted(2 * depth));
    }

    assertThat(read(framed(list, "02".repeat(99) + "00"))).endsWith("null" + "}".repeat(100));
    for (var deep :
        List.of(
            framed(list, "02".repeat(100_000)),
            framed(json, "5b".repeat(100_000)),
            framed(registry.add("PROTOBUF", TREE), "00" + tree))) {
      assertThatThrownBy(() -> read(deep))
          .isInstanceOf(MismatchException.class)
          .hasMessageMatching(".*(nested more than 100|nesting depth).*");
    }
  }

  @Test
  void aProtobufRecordCannotFillTheHeapWithEmptyMessages() throws Exception {
    int id = registry.add("PROTOBUF", TREE);

    assertThat(read(framed(id, "00" + "0a00".repeat(49_999)))).hasSize(49_999 * 13 + 11);
    assertThatThrownBy(() -> read(framed(id, "00" + "0a00".repeat(500_000))))
        .hasMessageContaining("more than 50000 messages");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          proto3 | int32 f = 1;                         | ``                 | 0
          proto3 | optional int32 f = 1;                | ``                 | null
          proto3 | optional int32 f = 1;                | 0800               | 0
          proto3 | uint32 f = 1;                        | 08ffffffff0f       | 4294967295
          proto3 | repeated sint32 f = 1;               | 0a0201021005       | [-1,1]
          proto3 | enum E { A = 0; } E f = 1;           | 0807               | 7
          proto2 | optional string f = 1 [default='x']; | ``                 | 'x'
          proto3 | message FEntry { option map_entry = true; string key = 1; bool value = 2; } repeated FEntry f = 1; | 0a050a01611001 | {'a':true}
          proto3 | google.protobuf.Duration f = 1;      | 0a06080110c0843d   | '1.001s'
          proto3 | .google.protobuf.Int64Value f = 1;   | 0a020805           | 5
          proto3 | google.protobuf.Struct f = 1;        | 0a090a070a016112022001 | {'a':true}
          proto3 | google.type.Date f = 1;              | 0a0708ea0f10011802 | '2026-01-02'
          proto3 | google.type.TimeOfDay f = 1;         | 0a04080d1005       | '13:05:00'
          proto3 | google.type.Decimal f = 1;           | 0a060a04312e3530   | 1.50
          proto3 | confluent.type.Decimal f = 1;        | 0a050a017b1802     | 1.23
          """)
  void aProtobufTypeHasOneFormInJson(String syntax, String fields, String hex, String json)
      throws Exception {
    var schema =
        """
        syntax = "%s";
        import "google/protobuf/duration.proto"; import "google/protobuf/wrappers.proto";
        import "google/protobuf/struct.proto"; import "google/protobuf/descriptor.proto";
        import "google/type/date.proto"; import "google/type/timeofday.proto";
        import "google/type/decimal.proto"; import "confluent/type/decimal.proto";
        import "confluent/meta.proto";
        message M { option (confluent.message_meta) = { doc: "ignored" }; %s }
        """
            .formatted(syntax, fields);

    assertThat(read(framed(registry.add("PROTOBUF", schema), "00" + hex))).isEqualTo(object(json));
  }

  @Test
  void testInputCanBeProtobuf() throws Exception {
    int id = registry.add("PROTOBUF", "syntax = 'proto3'; message M { int64 f = 1; }");

    assertThat(write(id, object("5"))).isEqualTo(framed(id, "000805"));
  }

  @Test
  void jsonIsCheckedAgainstItsSchemaAndItsReferences() throws Exception {
    int id = schemas.byVersion("reviews-value", "1").id();
    var json = "{\"number\": 1, \"stars\": 6}";
    var reason = "field /stars: must have a maximum value of 5";

    assertThatThrownBy(() -> write(id, json)).hasMessageContaining(reason);
    assertThatThrownBy(() -> read(framed(id, HexFormat.of().formatHex(json.getBytes(UTF_8)))))
        .hasMessageContaining(reason);
  }

  @Test
  void aSchemaCannotMakeTheWorkerFetchAnAddress() {
    int id = registry.add("JSON", "{\"$ref\": \"" + registry.url() + "/elsewhere\"}");

    assertThatThrownBy(() -> schemas.byId(id))
        .isInstanceOf(RegistryException.class)
        .hasMessageContaining("cannot be used");
    assertThat(registry.requests()).doesNotContain("GET /elsewhere");
  }

  @Test
  void aKeyThatIsAStringHasNoQuotesAndBareBytesHaveNoLength() throws Exception {
    int string = registry.add("AVRO", "\"string\"");
    int bytes = registry.add("AVRO", "\"bytes\"");

    assertThat(WireFormat.KEY.decode(framed(string, "046122"), "in", schemas))
        .asString()
        .isEqualTo("a\"");
    assertThat(WireFormat.KEY.encode("a\"".getBytes(UTF_8), schemas.byId(string)))
        .isEqualTo(framed(string, "046122"));
    assertThat(read(framed(bytes, "ffff"))).isEqualTo("\"//8=\"");
    assertThat(write(bytes, "\"//8=\"")).isEqualTo(framed(bytes, "ffff"));
  }

  @Test
  void damagedBytesAreEitherValidJsonOrTheRecordsFault() throws Exception {
    var random = new Random(1);
    var examples = examples();
    int refused = 0;
    for (int i = 0; i < 20_000; i++) {
      var whole = examples.get(i % examples.size()).value();
      var bytes = Arrays.copyOf(whole, whole.length - (i % 5 == 0 ? random.nextInt(20) : 0));
      for (int changes = 0; changes <= i % 3; changes++) {
        bytes[5 + random.nextInt(bytes.length - 5)] = (byte) random.nextInt();
      }
      try {
        assertThat(Json.document(WireFormat.VALUE.decode(bytes, "in", schemas))).isPresent();
      } catch (MismatchException expected) {
        refused++;
      }
    }
    assertThat(refused).isBetween(5_000, 19_000);
  }

  /** The class path of this test has Avro, as that of a stage with its own jar has. */
  @Test
  void theCodecsDoNotUseTheLibrariesOfTheClassPath() throws Exception {
    var loader = schemas.byId(avro("'int'")).codec().getClass().getClassLoader();

    for (var own : List.of(org.apache.avro.Schema.class, com.google.protobuf.Message.class)) {
      assertThat(loader.loadClass(own.getName())).isNotSameAs(own);
    }
  }
}
