package io.hamstring.formats;

import static io.hamstring.contract.settings.FormatSettings.Mapping.V1;
import static io.hamstring.contract.settings.FormatSettings.Mapping.V2;
import static io.hamstring.formats.RegistryStage.framed;
import static io.hamstring.formats.RegistryStage.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.formats.RegistryStage.Input;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.support.Json;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The keys and values of both mappings. */
class MappingTest {

  private static final String NOTES =
      """
      {'type':'object','additionalProperties':false,'required':['id'],'properties':{
        'id':{'type':'integer'},'patch':{},'note':{'type':'string'},'end':{'type':['null','string']},
        'parts':{'type':'array','items':{'$ref':'#'}},'next':{'oneOf':[{'type':'null'},{'$ref':'#'}]}}}""";

  @AutoClose private final RegistryStage stage = new RegistryStage();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          AVRO | ['null','string']                                 | 02065a2d39   | Z-9
          AVRO | ['string','null']                                 | 00086e756c6c | null
          AVRO | {'type':'enum','name':'E','symbols':['A']}        | 00           | A
          AVRO | ['null',{'type':'int','logicalType':'date'}]      | 0202         | 1970-01-02
          AVRO | 'bytes'                                           | ffff         | //8=
          AVRO | ['null','int','string']                           | 040231       | '1'
          JSON | {'type':['string','null']}                        | 224122       | A
          JSON | {'oneOf':[{'type':'null'},{'type':'string'}]}     | 224122       | A
          JSON | {'$ref':'#/$defs/k','$defs':{'k':{'enum':['A']}}} | 224122       | A
          AVRO | {'type':'bytes','logicalType':'decimal','precision':8,'scale':0} | 0201 | 513
          AVRO | {'type':'bytes','logicalType':'big-decimal'} | 026404 | 1.00
          AVRO | {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | 123e4567e89b12d3a456426614174000 | 123e4567-e89b-12d3-a456-426614174000
          """)
  void aKeyIsItsValue(String type, String schema, String hex, String text) throws Exception {
    int id = stage.add(type, schema);

    assertThat(stage.read(V2, new Input(framed(id, hex), null)).keyText()).isEqualTo(json(text));
    assertThat(stage.writeKey(V2, id, text)).isEqualTo(framed(id, hex));
    assertThat(warningsOfFirstMapping(id))
        .singleElement()
        .asString()
        .contains("keys of out", "mapping: v2");
  }

  @Test
  void aProtobufKeyCanBeText() throws Exception {
    int id =
        stage.add(
            "PROTOBUF",
            "syntax = 'proto3'; package google.protobuf; message StringValue { string value = 1; }");
    var input = new Input(framed(id, "000a0141"), null);

    assertThat(stage.read(V2, input).keyText()).isEqualTo("A");
    assertThat(stage.read(V1, input).keyText()).isEqualTo(json("'A'"));
    assertThat(stage.warnings()).hasSize(1);
  }

  private List<String> warningsOfFirstMapping(int keyId) throws Exception {
    stage.start(V1, keyId, 0, (record, output) -> output.send(null, record.value()));
    stage.process(new Input(null, null));
    return stage.warnings();
  }

  @Test
  void aFailureNamesTheMappingOnlyIfTheSchemaNeedsIt() {
    int id = stage.add("AVRO", "['null','string']");

    assertThatThrownBy(() -> stage.writeKey(V1, id, "A-1"))
        .hasMessageContainingAll("mapping: v2", "quotes");
    assertThatThrownBy(() -> stage.write(V1, id, "A-1")).hasMessageNotContaining("mapping");
  }

  /** These are the decimals 0, 5, -1, 1000, 70000 and 1.00 from Confluent's serializer. */
  @ParameterizedTest
  @CsvSource({
    "decimal, 00",
    "decimal, 05",
    "decimal, ff",
    "decimal, 03e8",
    "decimal, 011170",
    "big-decimal, 026404"
  })
  void theFirstMappingBlocksAtADecimalWithoutALength(String type, String hex) {
    var schema = "{'type':'bytes','logicalType':'%s','precision':8,'scale':0}".formatted(type);
    var bytes = framed(stage.add("AVRO", schema), hex);

    for (var input : List.of(new Input(bytes, null), new Input(null, bytes))) {
      assertThatThrownBy(() -> stage.read(V1, input))
          .isInstanceOf(UndecidedFailureException.class)
          .hasMessageContainingAll("Confluent", "mapping: v2")
          .hasMessageNotContaining("remove inputs");
    }
  }

  @Test
  void theFirstMappingReadsTheDecimalsThatItWrites() throws Exception {
    int id = stage.add("AVRO", "{'type':'bytes','logicalType':'decimal','precision':200}");

    for (var number : List.of("0", "8", "-1", "520", "9".repeat(200))) {
      assertThat(stage.read(V1, stage.write(V1, id, number)).text()).isEqualTo(number);
    }
  }

  @Test
  void anEncodedNullIsNoKeyButKeepsItsBytes() throws Exception {
    int id = stage.add("AVRO", "['null','string']");
    var input = new Input(framed(id, "00"), null);

    assertThat(stage.read(V2, input).keyText()).isNull();
    for (int keyId : List.of(0, id)) {
      stage.start(V2, keyId, 0, (record, output) -> output.send(record.decodedKey(), ""));
      assertThat(stage.process(input).key()).isEqualTo(input.key());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'type':'long','connect.name':'io.debezium.time.Timestamp' | e08197def4a6e220 | 'infinity'
          'type':'long','logicalType':'timestamp-millis','connect.name':'org.apache.kafka.connect.data.Timestamp' | 9ff297def4a6e220 | '-infinity'
          'type':'bytes','logicalType':'decimal','precision':64,'scale':127 | 0205 | 5e-127
          'type':'bytes','connect.name':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'2'} | 02ff | -0.01
          'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':2,'scale':-2,'connect.name':'org.apache.kafka.connect.data.Decimal' | fffb | -500
          """)
  void aValueOfKafkaConnectIsWhatTheDatabaseHad(String type, String hex, String value)
      throws Exception {
    int id = stage.add("AVRO", "['null',{" + type + "}]");
    var bytes = framed(id, "02" + hex);

    for (var mapping : Mapping.values()) {
      assertThat(Json.line(stage.read(mapping, bytes).text())).isEqualTo(Json.line(json(value)));
      assertThat(stage.write(mapping, id, value)).isEqualTo(bytes);
      assertThat(stage.warnings()).isEmpty();
    }
  }

  @Test
  void onlyTheFirstMappingChecksInputsOfJsonSchema() throws Exception {
    int id = stage.add("JSON", NOTES);
    var text = json("{'id': 1, 'note': null, 'new': 2}");
    var value = framed(id, text.getBytes(UTF_8));

    assertThat(stage.read(V2, value).text()).isEqualTo(text);
    assertThatThrownBy(() -> stage.read(V2, framed(id, "7b"))).hasMessageContaining("not JSON");
    assertThatThrownBy(() -> stage.read(V1, value)).isInstanceOf(RecordRejectedException.class);
    assertThat(stage.warnings()).singleElement().asString().contains("mapping: v2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          V1 | {'id':1,'end':null,'new':null}                              | {'id':1,'end':null}
          V2 | {'id':1,'patch':[0.00000000,1E+3],'new':null}               | {'id':1,'patch':[0.00000000,1E+3]}
          V2 | {'id':1,'end':null,'note':null}                             | {'id':1,'end':null}
          V2 | {'id':1,'parts':[{'id':2,'new':null},{'id':3,'note':null}]} | {'id':1,'parts':[{'id':2},{'id':3}]}
          V2 | {'id':1,'patch':{'a':null},'next':{'id':2,'new':null}}      | {'id':1,'patch':{'a':null},'next':{'id':2}}
          V2 | {'id':1,'next':{'id':2,'end':null,'new':null}}              | {'id':1,'next':{'id':2,'end':null}}
          """)
  void anOutputOfJsonSchemaLosesTheNullsThatItMayNotHave(
      Mapping mapping, String sent, String written) throws Exception {
    int id = stage.add("JSON", NOTES);

    assertThat(stage.write(mapping, id, sent)).isEqualTo(framed(id, json(written).getBytes(UTF_8)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          V2 | {'id':1,'new':2}        | 'new'
          V2 | {'id':null}             | field /id: null found
          V2 | {'id':1,'parts':[null]} | field /parts/0
          V1 | {'id':1,'note':null}    | field /note
          """)
  void anOutputOfJsonSchemaIsStillChecked(Mapping mapping, String sent, String reason) {
    assertThatThrownBy(() -> stage.write(mapping, stage.add("JSON", NOTES), sent))
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @EnumSource(Mapping.class)
  void aKeySchemaGivesChangedAndUnchangedKeysOneFormat(Mapping mapping) throws Exception {
    int id = stage.add("AVRO", "'string'");
    var lower = new Input(framed(id, "0261"), null);
    var upper = new Input(framed(id, "0241"), null);
    RecordProcessor toUpper =
        (record, output) ->
            output.send(record.keyText().toUpperCase(Locale.ROOT).getBytes(UTF_8), "");

    stage.start(mapping, 0, 0, toUpper);
    assertThat(stage.process(lower).key()).asString().isEqualTo("A");
    assertThat(stage.process(upper).key()).isEqualTo(upper.key());

    stage.start(mapping, id, 0, toUpper);
    assertThat(stage.process(lower).key()).isEqualTo(stage.process(upper).key());
    assertThat(stage.warnings()).isEmpty();
  }
}
