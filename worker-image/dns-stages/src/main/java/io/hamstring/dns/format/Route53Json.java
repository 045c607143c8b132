package io.hamstring.dns.format;

import static io.hamstring.dns.format.JsonPaths.first;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Reads the query logs of Amazon Route 53 Resolver. */
final class Route53Json implements JsonFormat {

  @Override
  public Optional<LogLine> read(ObjectNode record, Envelope envelope) {
    if (!record.has("query_name") || !record.has("srcaddr")) {
      return Optional.empty();
    }
    var answers = record.path("answers").valueStream();
    return Optional.of(
        new LineBuilder(envelope.timeOf(record, record.path("query_timestamp")))
            .client(record.path("srcaddr"), record.path("srcport"))
            .question(record.path("query_name"), record.path("query_type"))
            .answers(answers.map(answer -> first(answer, "Rdata", "Address")).toList())
            .responseCode(record.path("rcode"))
            .build());
  }
}
