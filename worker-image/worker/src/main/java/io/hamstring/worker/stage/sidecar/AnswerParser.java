package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.support.Json;
import io.hamstring.support.JsonErrors;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * Reads a response in one pass, without building a JSON tree. A null field counts as missing.
 * Unknown fields are ignored, except where that would lose a state update or a timer; the response
 * is then rejected.
 */
final class AnswerParser {

  private static final String NO_STATE = "the stage has no state; set config.sidecar.state to true";
  private static final String NO_TIMERS =
      "has not announced them; list timers in the %s header of each response, including that to GET /ready"
          .formatted(Feature.HEADER);

  private final JsonParser json;
  private final boolean hasState;
  private final Set<Feature> features;
  private final JsonGenerator copier;
  private final ByteArrayBuilder copy;

  private interface Element<T> {
    T read() throws IOException, InvalidResponseException;
  }

  private AnswerParser(
      JsonParser json,
      JsonGenerator copier,
      ByteArrayBuilder copy,
      boolean hasState,
      Set<Feature> features) {
    this.json = json;
    this.copier = copier;
    this.copy = copy;
    this.hasState = hasState;
    this.features = features;
  }

  /**
   * Reads the body of a response.
   *
   * @param hasState whether the stage has the setting {@code state}
   * @param features the features that the request has used
   * @throws ProcessorUnavailableException if the response sets states or timers that are not
   *     enabled, which is not the fault of any record
   */
  static Answer parse(byte[] response, boolean hasState, Set<Feature> features)
      throws InvalidResponseException, ProcessorUnavailableException {
    var copy = new ByteArrayBuilder();
    try (var json = Json.documentParser(response);
        var copier = Json.factory().createGenerator(copy).setRootValueSeparator(null)) {
      return new AnswerParser(json, copier, copy, hasState, features).answer();
    } catch (IOException | NumberFormatException notJson) {
      throw new InvalidResponseException(
          "not a JSON object: " + JsonErrors.describe(notJson), notJson);
    }
  }

  private Answer answer()
      throws IOException, InvalidResponseException, ProcessorUnavailableException {
    if (json.nextToken() != JsonToken.START_OBJECT) {
      throw new InvalidResponseException("not a JSON object");
    }
    String requestId = null;
    List<Answer.Output> outputs = List.of();
    List<Answer.NoOutput> drops = List.of();
    List<Answer.NoOutput> rejections = List.of();
    List<Answer.StateChange> states = List.of();
    List<Answer.TimerChange> timers = List.of();
    Answer.Stop stop = null;
    for (var field = nextField(); field != null; field = nextField()) {
      switch (field) {
        case "requestId" -> requestId = textOrNull();
        case "outputs" -> outputs = list(field, this::output);
        case "drops" -> drops = list(field, () -> noOutput("a drop", "rule"));
        case "rejections" -> rejections = list(field, () -> noOutput("a rejection", "reason"));
        case "states" ->
            states = hasState ? list(field, this::stateChange) : refuse(field, NO_STATE);
        case "timers" -> timers = timerChanges();
        case "stop" -> stop = stop();
        default -> skip(field);
      }
    }
    if (json.nextToken() != null) {
      throw new InvalidResponseException("not a JSON object: more text follows it");
    }
    return new Answer(requestId, outputs, drops, rejections, states, timers, stop);
  }

  private Answer.Stop stop() throws IOException, InvalidResponseException {
    if (!features.contains(Feature.STOP)) {
      json.skipChildren();
      return null;
    }
    requireObject("stop is not an object");
    String id = null;
    String cause = null;
    String code = null;
    String reason = "";
    String exception = null;
    String stackTrace = null;
    String location = null;
    Integer status = null;
    for (var field = nextField(); field != null; field = nextField()) {
      switch (field) {
        case "id" -> id = textOrNull();
        case "cause" -> cause = text(field);
        case "code" -> code = textOrNull();
        case "reason" -> reason = ": " + SidecarRequest.shortReason(text(field));
        case "exception" -> exception = textOrNull();
        case "stackTrace" -> stackTrace = textOrNull();
        case "location" -> location = textOrNull();
        case "serviceStatus" -> status = (int) number(field);
        default -> json.skipChildren();
      }
    }
    var failed =
        new SidecarFailedException(
            "the sidecar failed" + reason, exception, stackTrace, location, status);
    var failure = cause == null ? null : failure(cause, reason, failed);
    if (failure != null) {
      SidecarCodes.parse(code).ifPresent(known -> known.attachTo(failure));
    }
    return new Answer.Stop(required(id, "stop", "id"), failure);
  }

  private static Exception failure(String cause, String reason, Exception failed)
      throws InvalidResponseException {
    return switch (cause) {
      case "failed" -> failed;
      case "undecided" ->
          new UndecidedFailureException("a call of the sidecar has no clear result" + reason, null);
      case "unavailable" ->
          new ProcessorUnavailableException(
              "a service that the stage needs is unavailable" + reason, null);
      default ->
          throw new InvalidResponseException(
              "the cause of stop is unknown; use failed, undecided or unavailable");
    };
  }

  private Answer.Output output() throws IOException, InvalidResponseException {
    requireObject("an output has no sources");
    String topic = null;
    byte[] key = null;
    String keyBase64 = null;
    byte[] value = null;
    String valueBase64 = null;
    List<RecordHeader> headers = List.of();
    var headersWithoutValue = new ArrayList<String>();
    List<String> sources = List.of();
    long timestamp = Answer.UNSET;
    long partition = Answer.UNSET;
    boolean hasKey = false;
    boolean hasValue = false;
    for (var field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
      hasKey |= field.equals("key") || field.equals("keyBase64");
      hasValue |= field.equals("value") || field.equals("valueBase64");
      if (json.nextToken() == JsonToken.VALUE_NULL) {
        continue;
      }
      switch (field) {
        case "topic" -> topic = textOrNull();
        case "key" -> key = utf8(field);
        case "keyBase64" -> keyBase64 = asText();
        case "value" -> value = document();
        case "valueBase64" -> valueBase64 = asText();
        case "headers" -> headers = list(field, () -> header(headersWithoutValue));
        case "sources" -> sources = list(field, this::asText);
        case "timestamp" -> timestamp = number(field);
        case "partition" -> partition = number(field);
        default -> skip(field);
      }
    }
    if (sources.isEmpty()) {
      throw new InvalidResponseException("an output has no sources");
    }
    return new Answer.Output(
        topic,
        key == null ? decode(keyBase64, "keyBase64") : key,
        value == null ? decode(valueBase64, "valueBase64") : value,
        headers,
        sources,
        timestamp,
        partition,
        !hasKey,
        !hasValue,
        headersWithoutValue);
  }

  /** Reads a header, and adds its name to the list if both forms of its value are absent. */
  private RecordHeader header(List<String> withoutValue)
      throws IOException, InvalidResponseException {
    requireObject("a header is not an object");
    String name = null;
    boolean hasValue = false;
    byte[] value = null;
    String valueBase64 = null;
    for (var field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
      boolean isNull = json.nextToken() == JsonToken.VALUE_NULL;
      hasValue |= field.equals("value") || field.equals("valueBase64");
      switch (field) {
        case "name" -> name = textOrNull();
        case "value" -> value = isNull ? null : utf8(field);
        case "valueBase64" -> valueBase64 = isNull ? null : asText();
        default -> json.skipChildren();
      }
    }
    required(name, "a header", "name");
    if (!hasValue) {
      withoutValue.add(name);
    }
    return new RecordHeader(name, value == null ? decode(valueBase64, "valueBase64") : value);
  }

  private Answer.NoOutput noOutput(String what, String whyField)
      throws IOException, InvalidResponseException {
    requireObject("a drop or a rejection is not an object");
    String id = null;
    String why = null;
    String exception = null;
    String stackTrace = null;
    for (var field = nextField(); field != null; field = nextField()) {
      if (field.equals("id")) {
        id = textOrNull();
      } else if (field.equals(whyField)) {
        why = textOrNull();
      } else if (field.equals("exception")) {
        exception = textOrNull();
      } else if (field.equals("stackTrace")) {
        stackTrace = textOrNull();
      } else {
        skip(field);
      }
    }
    return new Answer.NoOutput(
        required(id, what, "id"),
        required(why, what, whyField),
        exception == null
            ? null
            : new SidecarFailedException(
                SidecarRequest.shortReason(why), exception, stackTrace, null, null));
  }

  /**
   * Reads a state change. No field is ignored, because a typo would delete a state or keep it
   * forever.
   */
  private Answer.StateChange stateChange() throws IOException, InvalidResponseException {
    requireObject("an entry of states is not an object with id and value");
    String id = null;
    boolean hasValue = false;
    byte[] value = null;
    String valueBase64 = null;
    Duration timeToLive = null;
    for (var field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
      boolean isNull = json.nextToken() == JsonToken.VALUE_NULL;
      hasValue |= field.equals("value") || field.equals("valueBase64");
      switch (field) {
        case "id" -> id = textOrNull();
        case "value" -> value = isNull ? null : document();
        case "valueBase64" -> valueBase64 = isNull ? null : text(field);
        case "timeToLive" -> timeToLive = isNull ? null : timeToLive();
        default ->
            throw new InvalidResponseException(
                "an entry of states has the unknown field %s; use id, value or valueBase64, and timeToLive"
                    .formatted(field));
      }
    }
    required(id, "an entry of states", "id");
    if (!hasValue) {
      throw new InvalidResponseException(
          "the state of record " + id + " has no value; set value to null to delete the state");
    }
    return new Answer.StateChange(
        id, value == null ? decode(valueBase64, "valueBase64") : value, timeToLive);
  }

  private Duration timeToLive() throws IOException, InvalidResponseException {
    Duration duration;
    try {
      duration = DurationFormat.parse(asText());
    } catch (IllegalArgumentException invalid) {
      throw new InvalidResponseException(
          "timeToLive is not a valid duration; use the units h, m, s and ms, as in 1h30m", invalid);
    }
    if (duration.isZero()) {
      throw new InvalidResponseException(
          "timeToLive is zero; leave it out for a state that does not expire");
    }
    return duration;
  }

  private List<Answer.TimerChange> timerChanges()
      throws IOException, InvalidResponseException, ProcessorUnavailableException {
    return hasState && features.contains(Feature.TIMERS)
        ? list("timers", this::timerChange)
        : refuse("timers", hasState ? NO_TIMERS : NO_STATE);
  }

  /** Reads a timer change. No field is ignored, because a typo would cancel the timer. */
  private Answer.TimerChange timerChange() throws IOException, InvalidResponseException {
    requireObject("an entry of timers is not an object with id, name and timestamp");
    String id = null;
    String name = null;
    boolean hasTimestamp = false;
    Long timestamp = null;
    for (var field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
      boolean isNull = json.nextToken() == JsonToken.VALUE_NULL;
      hasTimestamp |= field.equals("timestamp");
      switch (field) {
        case "id" -> id = textOrNull();
        case "name" -> name = textOrNull();
        case "timestamp" -> timestamp = isNull ? null : number(field);
        default ->
            throw new InvalidResponseException(
                "an entry of timers has the unknown field %s; use id, name and timestamp"
                    .formatted(field));
      }
    }
    required(id, "an entry of timers", "id");
    if (!hasTimestamp) {
      throw new InvalidResponseException(
          "a timer of record " + id + " has no timestamp; set it to null to cancel the timer");
    }
    return new Answer.TimerChange(id, required(name, "an entry of timers", "name"), timestamp);
  }

  /** Fails if the current field lists changes, which the stage cannot store for this reason. */
  private <T> List<T> refuse(String field, String reason)
      throws IOException, ProcessorUnavailableException {
    if (Json.document(document()).filter(changes -> changes.path(0).has("id")).isPresent()) {
      throw ProblemCode.SIDECAR_SETTING.attachTo(
          new ProcessorUnavailableException(
              "the sidecar answers with %s, but %s".formatted(field, reason), null));
    }
    return List.of();
  }

  private void skip(String field) throws IOException, InvalidResponseException {
    if (hasState && field.startsWith("state")) {
      throw new InvalidResponseException(
          "the field %s would not be stored; list each change as {id, value} under states, beside outputs"
              .formatted(field));
    }
    json.skipChildren();
  }

  /** Advances to the next non-null field of an object, and returns its name, or null at the end. */
  private String nextField() throws IOException {
    var name = json.nextFieldName();
    while (name != null && json.nextToken() == JsonToken.VALUE_NULL) {
      name = json.nextFieldName();
    }
    return name;
  }

  private <T> List<T> list(String field, Element<T> element)
      throws IOException, InvalidResponseException {
    if (!json.isExpectedStartArrayToken()) {
      throw new InvalidResponseException(field + " is not a list");
    }
    var list = new ArrayList<T>(1);
    while (json.nextToken() != JsonToken.END_ARRAY) {
      list.add(element.read());
    }
    return list;
  }

  private void requireObject(String otherwise) throws InvalidResponseException {
    if (!json.isExpectedStartObjectToken()) {
      throw new InvalidResponseException(otherwise);
    }
  }

  /** The current value as compact JSON. Numbers are copied as they were written. */
  private byte[] document() throws IOException {
    int depth = 0;
    do {
      var token = json.currentToken();
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (token == JsonToken.VALUE_NUMBER_FLOAT) {
        copier.writeNumber(json.getText());
      } else {
        copier.copyCurrentEvent(json);
      }
    } while (depth > 0 && json.nextToken() != null);
    copier.flush();
    var bytes = copy.toByteArray();
    copy.reset();
    return bytes;
  }

  private String textOrNull() throws IOException {
    return json.skipChildren().hasToken(JsonToken.VALUE_STRING) ? json.getText() : null;
  }

  /** The current value as a string; empty for an array or an object. */
  private String asText() throws IOException {
    return json.skipChildren().currentToken().isStructEnd() ? "" : json.getText();
  }

  private String text(String field) throws IOException, InvalidResponseException {
    if (!json.hasToken(JsonToken.VALUE_STRING)) {
      throw new InvalidResponseException(field + " is not a text");
    }
    return json.getText();
  }

  private byte[] utf8(String field) throws IOException, InvalidResponseException {
    return text(field).getBytes(UTF_8);
  }

  private long number(String field) throws IOException, InvalidResponseException {
    var number = json.currentToken().isNumeric() ? json.getDecimalValue() : null;
    if (number == null
        || number.signum() < 0
        || number.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
        || number.stripTrailingZeros().scale() > 0) {
      throw new InvalidResponseException(field + " is not a whole number from 0");
    }
    return number.longValue();
  }

  private static byte[] decode(String base64, String field) throws InvalidResponseException {
    try {
      return base64 == null ? null : Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException none) {
      throw new InvalidResponseException(field + " is not valid base64");
    }
  }

  private static String required(String text, String what, String field)
      throws InvalidResponseException {
    if (text == null) {
      throw new InvalidResponseException(what + " has no text field " + field);
    }
    return text;
  }
}
