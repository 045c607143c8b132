package io.hamstring.formats.codec;

/** The rule sets for converting Avro to JSON. */
enum AvroRules {
  /**
   * The rules for keys with {@code spec.schemaRegistry.mapping: v1}. Converted keys are stored in
   * users' tables, so even incorrect conversions must not change.
   */
  FIRST_KEYS,
  /**
   * Values with mapping v1. Unlike keys, they support Debezium's infinity and Kafka Connect's
   * decimals.
   */
  FIRST_VALUES,
  /** Keys and values with mapping v2. */
  SECOND
}
