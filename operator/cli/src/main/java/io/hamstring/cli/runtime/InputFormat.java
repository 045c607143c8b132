package io.hamstring.cli.runtime;

/** The meaning of a line in an input file. */
enum InputFormat {
  /** The value of a record. */
  LINES,
  /** A record in JSON, with key, value and headers. */
  RECORDS
}
