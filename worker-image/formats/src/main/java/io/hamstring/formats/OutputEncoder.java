package io.hamstring.formats;

import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.OutputSchemas;
import io.hamstring.contract.settings.FormatSettings.SchemaVersion;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.LargeRecords;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.formats.runtime.SchemaCache.Parsed;
import io.hamstring.formats.schema.MismatchException;
import io.hamstring.formats.schema.Original;
import io.hamstring.formats.schema.SchemaSource;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Encodes a stage's JSON outputs in the registry's wire format. Thread-safe. */
final class OutputEncoder {

  private static final Schemas NONE = new Schemas(null, null);

  private final Map<String, Schemas> byDestination = new HashMap<>();

  /** The destinations that lookup tables read. */
  private final Set<String> tables = new HashSet<>();

  private final boolean readsKeys;
  private final LargeRecords large;
  private final FormatWarnings warnings;

  /**
   * The schemas of an output topic. A null schema means that the key or value is written unchanged.
   */
  private record Schemas(Parsed key, Parsed value) {}

  /** Creates the encoder, fetching the schemas of all outputs concurrently. */
  OutputEncoder(
      FormatSettings settings,
      Destinations destinations,
      SchemaCache cache,
      LargeRecords large,
      FormatWarnings warnings)
      throws ProcessorUnavailableException, InterruptedException {
    readsKeys = settings.readsKeys();
    tables.addAll(settings.tableTopics());
    destinations.names().stream()
        .filter(name -> settings.tableTopics().contains(destinations.topicOf(name).orElseThrow()))
        .forEach(tables::add);
    this.large = large;
    this.warnings = warnings;
    settings.outputs().stream()
        .flatMap(output -> Stream.of(output.key(), output.value()))
        .filter(Objects::nonNull)
        .forEach(schema -> cache.prefetch(schema.subject(), "" + schema.version()));
    for (var output : settings.outputs()) {
      var schemas =
          new Schemas(
              fetch(output, WireFormat.KEY, output.key(), cache),
              fetch(output, WireFormat.VALUE, output.value(), cache));
      byDestination.put(output.topic(), schemas);
      destinations.names().stream()
          .filter(name -> destinations.topicOf(name).orElseThrow().equals(output.topic()))
          .forEach(name -> byDestination.put(name, schemas));
    }
  }

  private Parsed fetch(
      OutputSchemas output, WireFormat part, SchemaVersion version, SchemaCache cache)
      throws ProcessorUnavailableException, InterruptedException {
    if (version == null) {
      return null;
    }
    var field = "outputs.schemas of " + output.topic() + ": ";
    try {
      var schema = cache.byVersion(version.subject(), "" + version.version());
      if (SchemaSource.PROTOBUF.equals(schema.type())) {
        throw new ProcessorUnavailableException(
            field
                + version
                + " is Protobuf, which a stage can read but not write; use Avro or JSON Schema, or"
                + " remove the entry and serialize the records in the stage",
            null);
      }
      if (schema.encryption().isPresent()) {
        throw new ProcessorUnavailableException(
            field
                + version
                + WireFormat.clearText(schema)
                + "; encrypt the records with Confluent's serializer in the stage, and only then remove the entry",
            null);
      }
      warnings.checkOutput(output.topic(), part, schema);
      return schema;
    } catch (RegistryException missing) {
      throw new ProcessorUnavailableException(field + missing.getMessage(), null);
    }
  }

  /**
   * Returns the result with its outputs encoded, and with the original input records in place of
   * the decoded ones.
   */
  <S> Result<S> encode(Result<S> result) throws MismatchException, InterruptedException {
    var outputs = new ArrayList<OutputRecord>(result.outputs().size());
    InputRecord source = null;
    var original = Original.NONE;
    var turn = large.toConvert(byDestination.isEmpty() ? 0 : largestDocument(result));
    try {
      for (var output : result.outputs()) {
        if (output.source() != source) {
          source = output.source();
          original =
              source instanceof DecodedRecord decoded
                  ? WireFormat.VALUE.original(decoded.encoded().value(), decoded.valueSchema())
                  : Original.NONE;
        }
        outputs.add(encode(output, original));
      }
    } finally {
      turn.end();
    }
    var withoutOutput = new ArrayList<RecordWithoutOutput>(result.recordsWithoutOutput().size());
    for (var entry : result.recordsWithoutOutput()) {
      withoutOutput.add(
          new RecordWithoutOutput(
              DecodedRecord.encoded(entry.record()), entry.outcome(), entry.rule()));
    }
    var rejected =
        result.rejectedRecords().stream()
            .map(
                entry ->
                    new RejectedRecord(
                        DecodedRecord.encoded(entry.record()), entry.reason(), entry.cause()))
            .toList();
    return new Result<>(outputs, withoutOutput, rejected, result.state());
  }

  private static int largestDocument(Result<?> result) {
    int largest = 0;
    for (var output : result.outputs()) {
      int source = output.source() instanceof DecodedRecord decoded ? decoded.jsonBytes() : 0;
      largest =
          Math.max(
              largest,
              source + DecodedRecord.length(output.key()) + DecodedRecord.length(output.value()));
    }
    return largest;
  }

  private OutputRecord encode(OutputRecord output, Original original) throws MismatchException {
    var schemas = byDestination.getOrDefault(output.topic(), NONE);
    var sources = output.sources();
    try {
      return new OutputRecord(
          output.topic(),
          key(output, schemas.key),
          schemas.value == null || output.value() == null
              ? output.value()
              : WireFormat.VALUE.encode(output.value(), schemas.value, original),
          output.headers(),
          DecodedRecord.encoded(output.source()),
          sources.size() == 1 ? null : sources.stream().map(DecodedRecord::encoded).toList(),
          output.ordinal(),
          output.lookBack(),
          output.timestamp(),
          output.partition());
    } catch (MismatchException mismatch) {
      throw mismatch.withMessage("output to " + output.topic() + ": " + mismatch.getMessage());
    }
  }

  /**
   * Encodes an output's key. A stage can forward a source's key in either decoded or original form.
   * Without a key schema, the original bytes are written, so the key keeps its partition. A lookup
   * table's key is written as the stage passed it, because lookups compare bytes.
   */
  private byte[] key(OutputRecord output, Parsed schema) throws MismatchException {
    var key = output.key();
    var source = readsKeys ? sourceOfKey(output) : null;
    if (schema == null) {
      return source == null || tables.contains(output.topic()) ? key : source.key();
    }
    if (source != null) {
      return WireFormat.KEY.encode(
          source.decodedKey(), schema, WireFormat.KEY.original(source.key(), source.keySchema()));
    }
    if (WireFormat.hasHeader(key)) {
      throw new MismatchException(
          "the key is already in the format of a registry; set inputs.keyFormat to registry and"
              + " send its JSON, or remove the schema of the key");
    }
    return WireFormat.KEY.encode(key, schema);
  }

  /**
   * Whether the output has its source's original key, which must be decoded to be encoded again.
   */
  boolean convertsKeyOfSource(OutputRecord output) {
    return readsKeys
        && byDestination.getOrDefault(output.topic(), NONE).key != null
        && WireFormat.hasHeader(output.key())
        && Arrays.equals(output.key(), output.source().key());
  }

  /** The source record with the same key as the output, or null. */
  private static DecodedRecord sourceOfKey(OutputRecord output) {
    for (var source : output.sources()) {
      if (source instanceof DecodedRecord decoded
          && source.key() != null
          && (Arrays.equals(output.key(), source.key())
              || Arrays.equals(output.key(), source.decodedKey()))) {
        return decoded;
      }
    }
    return null;
  }
}
