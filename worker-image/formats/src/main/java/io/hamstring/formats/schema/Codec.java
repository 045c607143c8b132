package io.hamstring.formats.schema;

import io.hamstring.contract.settings.FormatSettings.Mapping;
import java.util.Optional;

/** Converts between JSON and the binary form of one schema. Thread-safe. */
public interface Codec {

  /** The maximum JSON size of one key or value, in bytes. */
  int MAX_JSON_BYTES = 8 << 20;

  /** The maximum nesting depth of objects and arrays. */
  int MAX_DEPTH = 100;

  /**
   * The maximum number of digits in a decimal number, which is also the default limit of JSON
   * parsers.
   */
  int MAX_DIGITS = 1000;

  /**
   * A result of {@link #faultOfFirstMapping} that all formats share. It means that string keys keep
   * their JSON quotes, or that null keys become the text "null".
   */
  String QUOTED_KEYS = "has keys that keep the quotes of JSON, or are the text null";

  /** Returns the JSON of the bytes from {@code offset} to the end. */
  Decoded toJson(byte[] bytes, int offset) throws MismatchException;

  /**
   * Wraps input bytes that {@link #toJson} has accepted, so that outputs derived from them can keep
   * their union branches.
   */
  default Original original(byte[] bytes, int offset) {
    return Original.NONE;
  }

  /**
   * Encodes JSON as the bytes that follow the schema ID. Unchanged values keep their original
   * types.
   */
  byte[] fromJson(byte[] json, Original original) throws MismatchException;

  /** The codec for keys with this schema. */
  default Codec forKeys() {
    return this;
  }

  /** Whether keys are passed as plain text, without JSON quotes. */
  boolean hasTextKeys();

  /**
   * Describes what {@code spec.schemaRegistry.mapping: v1} converts incorrectly for this schema;
   * empty if nothing. The text completes a sentence that begins with "this schema".
   */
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
