package io.hamstring.worker.stage.sidecar;

import io.hamstring.contract.report.SidecarWarnings;
import io.hamstring.stage.InputRecord;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once per field if an output omits its key or value, and the source record had that field in
 * base64. This is an easy mistake in JavaScript: {@code record.value} is undefined for a base64
 * value, so {@code {value: record.value}} is serialized without the field. Thread-safe.
 */
final class OmittedFieldWarnings {

  private static final Logger LOG = LoggerFactory.getLogger(OmittedFieldWarnings.class);

  private enum Field {
    KEY(SidecarWarnings.OMITTED_KEY, "key", "has a null key"),
    VALUE(SidecarWarnings.OMITTED_VALUE, "value", "is a tombstone");

    private final String prefix;
    private final String jsonName;
    private final String effect;

    Field(String prefix, String jsonName, String effect) {
      this.prefix = prefix;
      this.jsonName = jsonName;
      this.effect = effect;
    }
  }

  private final Set<Field> reported = ConcurrentHashMap.newKeySet();

  void check(Answer answer, SidecarRequest request, RequestBody body) {
    for (var output : answer.outputs()) {
      if (output.omitsKey() && !reported.contains(Field.KEY)) {
        report(Field.KEY, request.sourcesOf(output).filter(body::sendsKeyAsBase64));
      }
      if (output.omitsValue() && !reported.contains(Field.VALUE)) {
        report(Field.VALUE, request.sourcesOf(output).filter(body::sendsValueAsBase64));
      }
    }
  }

  private void report(Field field, Stream<InputRecord> base64Sources) {
    var source = base64Sources.findFirst();
    if (source.isPresent() && reported.add(field)) {
      LOG.warn(
          "{} in an output of record {}, so the output {}; copy the record's {}Base64 field, or"
              + " set {} to null if this is intended",
          field.prefix,
          source.get().id(),
          field.effect,
          field.jsonName,
          field.jsonName);
    }
  }
}
