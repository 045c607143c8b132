package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Timer;
import io.hamstring.support.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The JSON body of a request. It is written record by record, and a record that makes the body
 * exceed its size limit is removed again.
 */
final class RequestBody {

  private static final byte[] END = "]}".getBytes(UTF_8);

  /**
   * A sidecar with {@link Feature#STOP} is asked to respond after this time, so that a slow request
   * does not delay a partition handover.
   */
  private static final long STOP_AFTER_MILLIS = 250;

  /**
   * A sidecar with {@link Feature#STOP} is asked to stop once it has used 1/4 of the request
   * timeout or of the maximum response size. The rest is a safety margin.
   */
  private static final int STOP_RESERVE = 4;

  private static final SerializableString ID = new SerializedString("id");
  private static final SerializableString UNIQUE_ID = new SerializedString("uniqueId");
  private static final SerializableString OFFSET = new SerializedString("offset");
  private static final SerializableString TIMESTAMP = new SerializedString("timestamp");
  private static final SerializableString HEADERS = new SerializedString("headers");
  private static final BytesField KEY = BytesField.named("key");
  private static final BytesField VALUE = BytesField.named("value");
  private static final BytesField STATE = BytesField.named("state");

  /**
   * The two names of a binary field: one for the readable form, used if possible, and one for
   * base64.
   */
  private record BytesField(SerializableString readable, SerializableString base64) {

    static BytesField named(String name) {
      return new BytesField(new SerializedString(name), new SerializedString(name + "Base64"));
    }
  }

  private final SidecarSettings settings;
  private final boolean valuesAsBytes;
  private final Buffer buffer = new Buffer();
  private final CharsetDecoder utf8 = UTF_8.newDecoder();
  private final JsonGenerator json;

  /** The body's length up to the end of the last record that fits. */
  private int length;

  RequestBody(
      String id,
      String stage,
      Partition partition,
      List<String> outputTopics,
      SidecarSettings settings,
      Set<Feature> features,
      boolean rejectDataErrors,
      List<TableServer.Address> tables) {
    this.settings = settings;
    valuesAsBytes =
        settings.values() == SidecarSettings.Values.BASE64 || features.contains(Feature.BASE64);
    try {
      json = Json.factory().createGenerator(buffer);
      json.writeStartObject();
      json.writeStringField("requestId", id);
      json.writeStringField("stage", stage);
      json.writeStringField("topic", partition.topic());
      json.writeNumberField("partition", partition.number());
      json.writeArrayFieldStart("outputTopics");
      for (var topic : outputTopics) {
        json.writeString(topic);
      }
      json.writeEndArray();
      if (rejectDataErrors) {
        json.writeBooleanField("rejectDataErrors", true);
      }
      if (features.contains(Feature.STOP)) {
        json.writeObjectFieldStart("stopAfter");
        json.writeNumberField(
            "millis", Math.min(STOP_AFTER_MILLIS, settings.timeout().toMillis() / STOP_RESERVE));
        json.writeNumberField("bytes", settings.maxAnswerBytes() / STOP_RESERVE);
        json.writeEndObject();
      }
      writeTables(tables);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private void writeTables(List<TableServer.Address> tables) throws IOException {
    if (tables.isEmpty()) {
      return;
    }
    json.writeObjectFieldStart("lookupTables");
    for (var table : tables) {
      json.writeObjectFieldStart(table.name());
      json.writeStringField("url", table.url());
      json.writeStringField("changesUrl", table.changesUrl());
      json.writeStringField("version", table.version());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  /**
   * Adds a record or a timer, and returns whether it fits. If it does not, do not add any more. A
   * request cannot contain both kinds.
   *
   * @param state the stored value of its key, or null
   */
  boolean add(InputRecord record, String recordId, byte[] state) {
    try {
      if (length == 0) {
        json.writeArrayFieldStart(record instanceof Timer ? "timers" : "records");
      }
      write(record, recordId, state);
      json.flush();
    } catch (IOException e) {
      throw unwritable(e);
    }
    boolean fits = neededBytes() <= settings.maxRequestBytes();
    length = fits ? buffer.size() : length;
    return fits;
  }

  /** The body's length with all records, including one that did not fit. */
  int neededBytes() {
    return buffer.size() + END.length;
  }

  /** Ends the request after the last record that fits. */
  ByteBuffer finish() {
    try {
      // This returns the generator's buffers to its pool.
      json.close();
    } catch (IOException e) {
      throw unwritable(e);
    }
    return buffer.endAt(length);
  }

  /** Whether a key or a header value is sent in base64. */
  boolean sendsTextAsBase64(byte[] text) {
    return text != null && decode(text).isEmpty();
  }

  boolean sendsValueAsBase64(byte[] value) {
    return value != null && inlineJson(value).isEmpty();
  }

  private void write(InputRecord record, String recordId, byte[] state) throws IOException {
    json.writeStartObject();
    json.writeFieldName(ID);
    json.writeString(recordId);
    json.writeFieldName(UNIQUE_ID);
    json.writeString(record.uniqueId());
    if (record instanceof Timer timer) {
      json.writeFieldName(TIMESTAMP);
      json.writeNumber(timer.time());
      json.writeStringField("name", timer.name());
      writeText(KEY, record.decodedKey());
      writeDocument(STATE, state);
    } else {
      writeRecordFields(record, state);
    }
    json.writeEndObject();
  }

  private void writeRecordFields(InputRecord record, byte[] state) throws IOException {
    json.writeFieldName(OFFSET);
    json.writeNumber(record.offset());
    json.writeFieldName(TIMESTAMP);
    json.writeNumber(record.timestamp());
    var firstTopic = record.firstTopic().orElse(null);
    if (!record.partition().topic().equals(firstTopic)) {
      json.writeStringField("firstTopic", firstTopic);
    }
    writeText(KEY, record.decodedKey());
    writeDocument(VALUE, record.value());
    if (record.typeName() != null) {
      json.writeStringField("typeName", record.typeName());
    }
    if (settings.state()) {
      writeDocument(STATE, state);
    }
    json.writeFieldName(HEADERS);
    json.writeStartArray();
    for (var header : record.headers()) {
      json.writeStartObject();
      json.writeStringField("name", header.name());
      writeText(VALUE, header.value());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void writeDocument(BytesField field, byte[] bytes) throws IOException {
    var text = inlineJson(bytes);
    if (text.isPresent()) {
      json.writeFieldName(field.readable());
      json.writeRawValue(text.get());
    } else {
      writeBytes(field, bytes);
    }
  }

  private Optional<String> inlineJson(byte[] bytes) {
    return bytes == null || valuesAsBytes ? Optional.empty() : Json.documentText(bytes);
  }

  private void writeText(BytesField field, byte[] bytes) throws IOException {
    var text = bytes == null ? Optional.<String>empty() : decode(bytes);
    if (text.isPresent()) {
      json.writeFieldName(field.readable());
      json.writeString(text.get());
    } else {
      writeBytes(field, bytes);
    }
  }

  private Optional<String> decode(byte[] bytes) {
    try {
      return Optional.of(utf8.decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException noText) {
      return Optional.empty();
    }
  }

  private void writeBytes(BytesField field, byte[] bytes) throws IOException {
    if (bytes == null) {
      json.writeFieldName(field.readable());
      json.writeNull();
    } else {
      var base64 = Base64.getEncoder().encode(bytes);
      json.writeFieldName(field.base64());
      json.writeRawUTF8String(base64, 0, base64.length);
    }
  }

  private static UncheckedIOException unwritable(IOException cause) {
    return new UncheckedIOException("a request cannot be written", cause);
  }

  private static final class Buffer extends ByteArrayOutputStream {

    ByteBuffer endAt(int length) {
      count = length;
      writeBytes(END);
      return ByteBuffer.wrap(buf, 0, count);
    }
  }
}
