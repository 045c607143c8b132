package io.hamstring.dns.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Reads the JSON records of one program. */
interface JsonFormat {

  /** Converts a record; empty if it has another format. It never throws. */
  Optional<LogLine> read(ObjectNode record, Envelope envelope);
}
