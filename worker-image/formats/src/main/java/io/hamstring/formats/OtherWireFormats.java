package io.hamstring.formats;

import io.hamstring.stage.InputRecord;
import java.util.List;

/**
 * Recognizes records whose producer did not put the schema ID in Confluent's standard prefix. This
 * class is used only to explain a decoding failure. A schema ID header alone does not identify the
 * format, because applications copy headers into their outputs.
 */
final class OtherWireFormats {

  private static final List<String> APICURIO_IDS =
      List.of("globalId", "contentId", "contentHash", "artifactId");
  private static final String APICURIO_SETTINGS =
      "apicurio.registry.headers.enabled=false, apicurio.registry.as-confluent=true and apicurio.registry.use-id=contentId";

  private OtherWireFormats() {}

  /** The message for a key or value that cannot be read. */
  static String explain(InputRecord record, WireFormat part, byte[] bytes, String failure) {
    for (var id : APICURIO_IDS) {
      var header = "apicurio." + part + "." + id;
      if (record.header(header) != null) {
        return message(part, "in the header " + header, APICURIO_SETTINGS, failure);
      }
    }
    var header = "__" + part + "_schema_id";
    if (record.header(header) != null) {
      var setting =
          part
              + ".schema.id.serializer=io.confluent.kafka.serializers.schema.id.PrefixSchemaIdSerializer";
      return message(part, "in the header " + header, setting, failure);
    }
    return WireFormat.hasHeader(bytes) && bytes.length > Long.BYTES && WireFormat.idOf(bytes) == 0
        ? message(
            part, "probably in eight bytes, as Apicurio writes it", APICURIO_SETTINGS, failure)
        : failure;
  }

  /**
   * Builds the error message for a schema ID in an unsupported place. It quotes {@code failure}
   * only up to the first semicolon, because the advice that follows would be misleading.
   */
  private static String message(WireFormat part, String place, String settings, String failure) {
    return "the schema ID of the %s is %s, which is not supported; give the producer %s (%s)"
        .formatted(part, place, settings, failure.split("; ", 2)[0]);
  }
}
