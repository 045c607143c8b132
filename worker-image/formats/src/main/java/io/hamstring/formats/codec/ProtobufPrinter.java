package io.hamstring.formats.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.hamstring.formats.schema.Codec;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Writes a message as JSON. Unlike Protobuf's own mapping, it keeps the schema's field names,
 * writes every field, and writes 64-bit numbers and decimals as numbers.
 */
record ProtobufPrinter(JsonGenerator json) {

  void message(Message message) throws IOException {
    var type = message.getDescriptorForType();
    try {
      switch (type.getFullName()) {
        case "google.protobuf.Timestamp" ->
            json.writeString(TimeType.timestamp(number(message, 1), (int) number(message, 2), "Z"));
        case "google.protobuf.Duration" -> {
          var nanos = BigDecimal.valueOf(number(message, 2), 9);
          var seconds = BigDecimal.valueOf(number(message, 1)).add(nanos);
          json.writeString(seconds.stripTrailingZeros().toPlainString() + "s");
        }
        case "google.type.Date" -> date(message);
        case "google.type.TimeOfDay" -> {
          long minutes = number(message, 1) * 60 + number(message, 2);
          long seconds = minutes * 60 + number(message, 3);
          json.writeString(TimeType.time(seconds, (int) number(message, 4)));
        }
        case "google.type.Decimal" -> decimal((String) get(message, 1));
        case "confluent.type.Decimal" -> {
          var digits = (ByteString) get(message, 1);
          BoundedJson.writeDecimal(
              json,
              digits.isEmpty() ? new byte[1] : digits.toByteArray(),
              (int) number(message, 3));
        }
        case "google.protobuf.Value" -> {
          var kind = message.getOneofFieldDescriptor(type.getOneofs().getFirst());
          if (kind == null || kind.getType() == FieldDescriptor.Type.ENUM) {
            json.writeNull();
          } else {
            field(message, kind);
          }
        }
        case "google.protobuf.Struct",
            "google.protobuf.ListValue",
            "google.protobuf.BoolValue",
            "google.protobuf.BytesValue",
            "google.protobuf.StringValue",
            "google.protobuf.FloatValue",
            "google.protobuf.DoubleValue",
            "google.protobuf.Int32Value",
            "google.protobuf.Int64Value",
            "google.protobuf.UInt32Value",
            "google.protobuf.UInt64Value" ->
            field(message, type.findFieldByNumber(1));
        default -> object(message);
      }
    } catch (DateTimeException | NumberFormatException invalid) {
      throw new IOException("it is not a valid " + type.getFullName(), invalid);
    }
  }

  private static Object get(Message message, int number) {
    return message.getField(message.getDescriptorForType().findFieldByNumber(number));
  }

  private static long number(Message message, int number) {
    return ((Number) get(message, number)).longValue();
  }

  /**
   * Writes a {@code google.type.Date} as text. If its year, month or day is 0, as in a birthday
   * without a year, it is written as an object instead.
   */
  private void date(Message date) throws IOException {
    int year = (int) number(date, 1);
    int month = (int) number(date, 2);
    int day = (int) number(date, 3);
    if (year == 0 || month == 0 || day == 0) {
      object(date);
    } else {
      json.writeString(TimeType.date(LocalDate.of(year, month, day)));
    }
  }

  private void decimal(String text) throws IOException {
    if (text.length() > Codec.MAX_DIGITS) {
      throw new NumberFormatException();
    }
    var number = text.isEmpty() ? BigDecimal.ZERO : new BigDecimal(text);
    json.writeNumber(BoundedJson.checked(number).toPlainString());
  }

  private void object(Message message) throws IOException {
    json.writeStartObject();
    for (var field : message.getDescriptorForType().getFields()) {
      json.writeFieldName(field.getName());
      field(message, field);
    }
    json.writeEndObject();
  }

  private void field(Message message, FieldDescriptor field) throws IOException {
    if (field.isMapField()) {
      map((List<?>) message.getField(field), field);
    } else if (field.isRepeated()) {
      json.writeStartArray();
      for (var item : (List<?>) message.getField(field)) {
        value(field, item);
      }
      json.writeEndArray();
    } else if (field.hasPresence() && !message.hasField(field) && !field.hasDefaultValue()) {
      json.writeNull();
    } else {
      value(field, message.getField(field));
    }
  }

  /** Writes a map. If keys are duplicated, the last entry wins. */
  private void map(List<?> entries, FieldDescriptor field) throws IOException {
    var keyField = field.getMessageType().findFieldByNumber(1);
    var valueField = field.getMessageType().findFieldByNumber(2);
    var values = new LinkedHashMap<String, Object>();
    for (var item : entries) {
      var entry = (Message) item;
      values.put(text(keyField, entry.getField(keyField)), entry.getField(valueField));
    }
    BoundedJson.writeStartMap(json);
    for (var entry : values.entrySet()) {
      json.writeFieldName(entry.getKey());
      value(valueField, entry.getValue());
    }
    json.writeEndObject();
  }

  private void value(FieldDescriptor field, Object value) throws IOException {
    switch (field.getJavaType()) {
      case INT, LONG -> json.writeNumber(text(field, value));
      case FLOAT -> json.writeNumber((Float) value);
      case DOUBLE -> json.writeNumber((Double) value);
      case BOOLEAN -> json.writeBoolean((Boolean) value);
      case STRING -> json.writeString((String) value);
      case BYTE_STRING -> json.writeBinary(((ByteString) value).toByteArray());
      case ENUM -> {
        int number = ((EnumValueDescriptor) value).getNumber();
        var known = field.getEnumType().findValueByNumber(number);
        if (known == null) {
          json.writeNumber(number);
        } else {
          json.writeString(known.getName());
        }
      }
      case MESSAGE -> message((Message) value);
    }
  }

  private static String text(FieldDescriptor field, Object value) {
    return switch (field.getType()) {
      case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
      case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
      default -> value.toString();
    };
  }
}
