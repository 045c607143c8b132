package io.hamstring.formats.schema;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import java.util.Optional;

/** Converts between JSON and the binary form of one schema. Thread-safe. */
public interface Codec {

  /** The most bytes of JSON that one key or value may become. */
  int MAX_JSON_BYTES = 8 << 20;

  /** The deepest nesting of objects and arrays. */
  int MAX_DEPTH = 100;

  /** The most digits of a decimal number, which is also what JSON parsers accept by default. */
  int MAX_DIGITS = 1000;

  /** A {@link #faultOfFirstMapping} that all formats can have. */
  String QUOTED_KEYS = "has keys that keep the quotes of JSON, or are the text null";

  /** Returns the JSON of the bytes from {@code offset} to the end. */
  Decoded toJson(byte[] bytes, int offset) throws MismatchException;

  /** Prepares bytes that {@link #toJson} has accepted for the outputs that are made of them. */
  default Original original(byte[] bytes, int offset) {
    return Original.NONE;
  }

  /** Returns the bytes that follow the schema's ID. Unchanged values keep their original types. */
  byte[] fromJson(byte[] json, Original original) throws MismatchException;

  /** The codec for keys with this schema. */
  default Codec forKeys() {
    return this;
  }

  /** Whether a key is its bare text, without the quotes of JSON. */
  boolean hasTextKeys();

  /** What the first mapping gets wrong with this schema, as the rest of a sentence about it. */
  Optional<String> faultOfFirstMapping(boolean isKey);

  /** Creates codecs. */
  interface Factory {

    /**
     * Parses a schema.
     *
     * @throws IllegalArgumentException if the schema cannot be used
     */
    Codec create(SchemaSource source, Mapping mapping);
  }
}
