package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Runs single records through a stage with a registry. Single quotes stand for double ones. */
final class RegistryStage implements AutoCloseable {

  private static final Partition INPUT = new Partition("in", 0);

  final RecordedRegistry registry;
  private final Map<Mapping, SchemaCache> caches = new HashMap<>();
  private FormatProcessor<?> processor;

  /** A record of the topic {@code in}, which may have come from another one. */
  record Input(String schemaTopic, byte[] key, byte[] value, List<RecordHeader> headers)
      implements MovedRecord {

    Input(byte[] key, byte[] value) {
      this(INPUT.topic(), key, value, List.of());
    }

    @Override
    public Optional<String> firstTopic() {
      return Optional.of(schemaTopic);
    }

    @Override
    public Partition partition() {
      return INPUT;
    }

    @Override
    public long offset() {
      return 0;
    }

    @Override
    public long timestamp() {
      return 0;
    }
  }

  RegistryStage() {
    try {
      registry = new RecordedRegistry();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  static String json(String text) {
    return text == null ? null : text.replace('\'', '"');
  }

  static byte[] framed(int id, String hex) {
    return framed(id, HexFormat.of().parseHex(hex));
  }

  static byte[] framed(int id, byte[] content) {
    return ByteBuffer.allocate(5 + content.length).put((byte) 0).putInt(id).put(content).array();
  }

  int add(String type, String schema) {
    return registry.add(type, json(schema));
  }

  /** Starts a stage whose output has the schemas with these IDs; 0 stands for none. */
  void start(Mapping mapping, int keyId, int valueId, RecordProcessor stage) {
    var output = new OutputSchemas("out", version(keyId), version(valueId));
    var settings =
        new FormatSettings(registry.settings(mapping), true, true, List.of(output), List.of());
    var cache =
        caches.computeIfAbsent(
            mapping,
            same ->
                new SchemaCache(
                    new RegistryClient(settings.registry(), null), Duration.ofMinutes(1)));
    processor =
        (FormatProcessor<?>)
            FormatProcessor.around(StageProcessor.of(stage), settings, List.of("out"), cache);
    processor.init(new StageContext("test", List.of("out"), Map.of()));
  }

  private static SchemaVersion version(int id) {
    return id == 0 ? null : new SchemaVersion("" + id, 1);
  }

  OutputRecord process(Input input) throws Exception {
    return processor.process(new Batch(INPUT, List.of(input)), null).outputs().get(0);
  }

  /** The record as a stage sees it. */
  InputRecord read(Mapping mapping, Input input) throws Exception {
    var seen = new ArrayList<InputRecord>();
    start(
        mapping,
        0,
        0,
        (record, output) -> {
          seen.add(record);
          output.send(null, "");
        });
    process(input);
    return seen.get(0);
  }

  InputRecord read(Mapping mapping, byte[] value) throws Exception {
    return read(mapping, new Input(null, value));
  }

  /** The output of a stage that edits the JSON of a value. */
  byte[] edit(Mapping mapping, byte[] value, int outputId, UnaryOperator<String> edit)
      throws Exception {
    start(mapping, 0, outputId, (record, output) -> output.send(null, edit.apply(record.text())));
    return process(new Input(null, value)).value();
  }

  byte[] write(Mapping mapping, int id, String value) throws Exception {
    return edit(mapping, null, id, none -> json(value));
  }

  byte[] writeKey(Mapping mapping, int id, String key) throws Exception {
    start(mapping, id, 0, (record, output) -> output.send(json(key).getBytes(UTF_8), ""));
    return process(new Input(null, null)).key();
  }

  /** Those of the stage that was started last. */
  List<String> warnings() {
    return processor.warnings();
  }

  @Override
  public void close() {
    caches.values().forEach(SchemaCache::close);
    registry.close();
  }
}
