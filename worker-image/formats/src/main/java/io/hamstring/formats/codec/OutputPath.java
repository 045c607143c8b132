package io.hamstring.formats.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.formats.codec.AvroOriginal.Value;
import io.hamstring.formats.schema.Original;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * The path to the output value that is being written, and the type that the input had at that path.
 */
final class OutputPath {

  private final List<Object> steps = new ArrayList<>();

  /** The positions in {@link #steps} that are map keys. */
  private final BitSet mapKeys = new BitSet();

  private final JsonNode document;
  private final Original original;
  private JsonFingerprints fingerprints;

  /** The type that a value had in the input. */
  record Origin(Schema type, boolean isUnchanged) {}

  OutputPath(JsonNode document, Original original) {
    this.document = document;
    this.original = original;
  }

  /** Descends to the member with this name, or the array item with this index. */
  void enter(Object step) {
    mapKeys.clear(steps.size());
    steps.add(step);
  }

  /** Descends to the map entry with this key. */
  void enterEntry(String key) {
    mapKeys.set(steps.size());
    steps.add(key);
  }

  int depth() {
    return steps.size();
  }

  void returnTo(int depth) {
    while (steps.size() > depth) {
      steps.removeLast();
    }
  }

  FieldPointer pointer() {
    var pointer = FieldPointer.ROOT;
    for (int i = 0; i < steps.size(); i++) {
      pointer = mapKeys.get(i) ? pointer.entry(steps.get(i)) : pointer.field(steps.get(i));
    }
    return pointer;
  }

  /**
   * Finds the input value that corresponds to the current output value, either at the same path or,
   * if the stage moved it, by content.
   */
  Optional<Origin> origin() {
    if (!(original instanceof AvroOriginal input)) {
      return Optional.empty();
    }
    fingerprints = fingerprints == null ? new JsonFingerprints() : fingerprints;
    var json = document;
    var value = orMoved(input.root(), json, input);
    for (var step : steps) {
      json = step instanceof Integer index ? json.path(index) : json.path((String) step);
      value = value.part(step);
      if (json.isContainerNode() || step instanceof Integer) {
        value = orMoved(value, json, input);
      }
    }
    return value == Value.UNKNOWN
        ? Optional.empty()
        : Optional.of(new Origin(value.type(), value.fingerprint() == fingerprints.of(json)));
  }

  private Value orMoved(Value inPlace, JsonNode json, AvroOriginal input) {
    long fingerprint = fingerprints.of(json);
    var equal = inPlace.fingerprint() == fingerprint ? inPlace : input.find(fingerprint);
    return equal == Value.UNKNOWN ? inPlace : equal;
  }
}
