package io.hamstring.formats.schema;

/** Converts between JSON and the binary form of one schema. Thread-safe. */
public interface Codec {

  /** The most bytes of JSON that one key or value may become. */
  int MAX_JSON_BYTES = 8 << 20;

  /** The deepest nesting of objects and arrays. */
  int MAX_DEPTH = 100;

  /** The most digits of a decimal number, which is also what JSON parsers accept by default. */
  int MAX_DIGITS = 1000;

  /** Returns the JSON of the bytes from {@code offset} to the end. */
  byte[] toJson(byte[] bytes, int offset) throws MismatchException;

  /** Returns the bytes that follow the schema's ID. */
  byte[] fromJson(byte[] json) throws MismatchException;

  /** Whether the whole key or value is a string. */
  boolean isString();

  /** Creates codecs. */
  interface Factory {

    /**
     * Parses a schema.
     *
     * @throws IllegalArgumentException if the schema cannot be used
     */
    Codec create(SchemaSource source);
  }
}
