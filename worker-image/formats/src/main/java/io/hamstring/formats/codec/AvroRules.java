package io.hamstring.formats.codec;

/** The ways in which Avro becomes JSON. */
enum AvroRules {
  /** Keys with the first mapping. Tables hold them, so even wrong ones stay as they are. */
  FIRST_KEYS,
  /** Values with the first mapping. They also have Debezium's infinity and Connect's decimals. */
  FIRST_VALUES,
  /** Keys and values with the second mapping. */
  SECOND
}
