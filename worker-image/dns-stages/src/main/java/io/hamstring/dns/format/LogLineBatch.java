package io.hamstring.dns.format;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.support.Json;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * HAMSTRING's JSON format for a batch of log lines. The collector, prefilter, inspector and
 * detector exchange it.
 *
 * @param rowId the id of the batch in the monitoring table {@code batch_tree}
 * @param batchId stays the same from collector to inspector, and from inspector to alert
 * @param begin ISO 8601 without a zone
 * @param end ISO 8601 without a zone
 * @param data log lines as objects, or windows of log lines as lists; must not be modified
 */
public record LogLineBatch(
    String rowId, String batchId, String begin, String end, List<JsonNode> data) {

  /** An upper limit for the size of a batch without its lines and commas, in bytes. */
  public static final int ENVELOPE_BYTES = 400;

  private static final String ROW_ID = "batch_tree_row_id";
  private static final String BATCH_ID = "batch_id";
  private static final String BEGIN = "begin_timestamp";
  private static final String END = "end_timestamp";
  private static final String DATA = "data";
  private static final String DATA_START = "\"" + DATA + "\":[";

  /**
   * @param value may be null
   * @throws MalformedBatchException if the value is not a batch, with the reason
   */
  public static LogLineBatch parse(byte[] value) throws MalformedBatchException {
    if (value == null) {
      throw new MalformedBatchException("not a batch: the record has no value");
    }
    var compact = scan(value);
    return compact != null ? compact : parseAnyJson(value);
  }

  /** Reads a batch as {@link #encode} writes it; null if it needs the JSON parser. */
  private static LogLineBatch scan(byte[] value) {
    var scanner = new CompactJsonScanner(value);
    if (value.length > StreamReadConstraints.DEFAULT_MAX_STRING_LEN || !scanner.skip('{')) {
      return null;
    }
    var head = new ArrayList<String>();
    for (var name : List.of(ROW_ID, BATCH_ID, BEGIN, END)) {
      head.add(scanner.textField(name));
    }
    if (head.contains(null) || !scanner.skip(DATA_START)) {
      return null;
    }
    var lines = new ArrayList<JsonNode>();
    do {
      var line = scanner.line();
      if (line == null) {
        return null;
      }
      lines.add(line);
    } while (scanner.skip(','));
    return scanner.skip("]}") && scanner.isAtEnd()
        ? new LogLineBatch(head.get(0), head.get(1), head.get(2), head.get(3), lines)
        : null;
  }

  private static LogLineBatch parseAnyJson(byte[] value) throws MalformedBatchException {
    var document =
        Json.document(value)
            .orElseThrow(
                () -> new MalformedBatchException("not a batch: the value is not valid JSON"));
    if (!document.isObject()) {
      throw new MalformedBatchException("not a batch: the value is " + kind(document));
    }
    return new LogLineBatch(
        required(document, ROW_ID),
        required(document, BATCH_ID),
        required(document, BEGIN),
        required(document, END),
        data(document.get(DATA)));
  }

  public static byte[] encode(
      String rowId, String batchId, String begin, String end, List<byte[]> lines) {
    var head = Json.object().put(ROW_ID, rowId).put(BATCH_ID, batchId).put(BEGIN, begin);
    head.put(END, end).putArray(DATA);
    var empty = Json.bytes(head);
    int size = empty.length + Math.max(0, lines.size() - 1);
    for (var line : lines) {
      size += line.length;
    }
    var out = ByteBuffer.allocate(size).put(empty, 0, empty.length - "]}".length());
    for (int i = 0; i < lines.size(); i++) {
      if (i > 0) {
        out.put((byte) ',');
      }
      out.put(lines.get(i));
    }
    return out.put((byte) ']').put((byte) '}').array();
  }

  public byte[] encodedWith(String newRowId, List<JsonNode> lines) {
    return encode(newRowId, batchId, begin, end, texts(lines));
  }

  /** The JSON of each item of {@link #data}; must not be modified. */
  public static List<byte[]> texts(List<JsonNode> items) {
    return items.stream()
        .map(item -> item instanceof CompactLine line ? line.text() : Json.bytes(item))
        .toList();
  }

  /** All lines, including those inside windows. */
  public List<JsonNode> singleLines() {
    var all = new ArrayList<JsonNode>(data.size());
    data.forEach(item -> all.addAll(lines(item)));
    return all;
  }

  /** The lines of an item of {@link #data}: the item itself, or the lines of a window. */
  public static List<JsonNode> lines(JsonNode item) {
    if (!item.isArray()) {
      return List.of(item);
    }
    var lines = new ArrayList<JsonNode>(item.size());
    item.forEach(lines::add);
    return lines;
  }

  /**
   * @throws MalformedBatchException if a line has no client
   */
  public Map<String, List<JsonNode>> linesByClient() throws MalformedBatchException {
    var byClient = new LinkedHashMap<String, List<JsonNode>>();
    for (var line : singleLines()) {
      var client =
          Json.text(line, LogLine.SRC_IP)
              .orElseThrow(() -> new MalformedBatchException("a line of the batch has no src_ip"));
      byClient.computeIfAbsent(client, ip -> new ArrayList<>()).add(line);
    }
    return byClient;
  }

  private static List<JsonNode> data(JsonNode data) throws MalformedBatchException {
    if (data == null || data.isNull()) {
      return List.of();
    }
    if (!data.isArray()) {
      throw new MalformedBatchException("invalid batch: data must be a list, was " + kind(data));
    }
    var lines = new ArrayList<JsonNode>(data.size());
    for (int i = 0; i < data.size(); i++) {
      lines.add(line(data.get(i), i));
    }
    return lines;
  }

  private static JsonNode line(JsonNode item, int index) throws MalformedBatchException {
    var line = item.isTextual() ? Json.line(item.textValue()).orElse(null) : item;
    if (line == null) {
      throw new MalformedBatchException("invalid batch: data[" + index + "] is not valid JSON");
    }
    if (lines(line).stream().allMatch(JsonNode::isObject)) {
      return line;
    }
    throw new MalformedBatchException(
        "invalid batch: data["
            + index
            + "] must be a log line or a list of log lines, was "
            + kind(line));
  }

  private static String required(JsonNode document, String field) throws MalformedBatchException {
    return Json.text(document, field)
        .orElseThrow(
            () -> new MalformedBatchException("invalid batch: " + field + " must be a text"));
  }

  private static String kind(JsonNode node) {
    return "a JSON " + node.getNodeType().name().toLowerCase(Locale.ROOT);
  }

  /** A stage that reads batches of log lines. It rejects records that are not such a batch. */
  public interface Processor extends StageProcessor<Void> {

    /** Processes one record. */
    void process(InputRecord record, LogLineBatch document, Result.Builder result)
        throws MalformedBatchException;

    @Override
    default Result<Void> process(Batch batch, Void state) {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        try {
          process(record, parse(record.value()), result);
        } catch (MalformedBatchException malformed) {
          result.reject(record, malformed.getMessage());
        }
      }
      return result.build();
    }
  }

  /** A {@link Processor} with a state store. */
  public interface StatefulProcessor extends StatefulStageProcessor {

    /** Processes one record. It must check the record before it changes the store. */
    void process(InputRecord record, LogLineBatch document, StateStore store, Result.Builder result)
        throws MalformedBatchException;

    @Override
    default Result<Void> process(Batch batch, StateStore store) {
      Processor withStore = (record, document, result) -> process(record, document, store, result);
      return withStore.process(batch, null);
    }
  }

  /** Thrown if a record does not contain a valid batch; the message gives the reason. */
  public static final class MalformedBatchException extends Exception {

    private static final long serialVersionUID = 1L;

    public MalformedBatchException(String message) {
      super(message);
    }
  }
}
