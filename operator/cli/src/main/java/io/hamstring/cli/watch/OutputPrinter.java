package io.hamstring.cli.watch;

import io.hamstring.cli.view.AlertView;
import io.hamstring.contract.PrintableText;
import io.hamstring.contract.StageType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Describes what a running pipeline writes: its alerts, or the first records if it has no
 * detectors. Also writes the alerts to a file, each in one line. An update of an alert replaces its
 * line. Not thread-safe.
 */
public final class OutputPrinter implements AutoCloseable {

  private static final int MAX_PRINTED_ALERTS = 20;
  private static final int MAX_PRINTED_RECORDS = 5;
  private static final int MAX_LENGTH = 300;

  private final boolean detects;
  private final CommittedReader reader;
  private final Path file;
  private final RegistryRecords registry;
  private final Map<String, AlertView> alerts = new LinkedHashMap<>();
  private boolean hasNewAlerts;
  private int printedRecords;

  /** Writes the alerts to {@code file} if it is not null. */
  public OutputPrinter(
      KafkaConnection kafka,
      PipelineSettings settings,
      RunStart start,
      Path file,
      RegistryRecords registry)
      throws IOException {
    this.registry = registry;
    detects = settings.has(StageType.DETECTOR);
    reader =
        new CommittedReader(
            kafka, detects ? settings.alertTopics() : settings.finalTopics(), start.ends());
    this.file = file;
    writeFile();
  }

  /** Returns a line for each new alert or record. Leaves some out if there are many. */
  public List<String> poll() throws IOException {
    var lines = new ArrayList<String>();
    if (detects || printedRecords < MAX_PRINTED_RECORDS) {
      hasNewAlerts = false;
      reader.readToEnd(record -> addLine(lines, record));
      if (hasNewAlerts) {
        writeFile();
      }
    }
    int hidden = lines.size() - MAX_PRINTED_ALERTS;
    if (hidden > 0) {
      lines.subList(0, hidden).clear();
      lines.add("alert  " + hidden + " more alerts; use --alerts to write all alerts to a file");
    }
    return lines;
  }

  private void addLine(List<String> lines, ConsumerRecord<byte[], byte[]> record) {
    if (detects) {
      hasNewAlerts = true;
      AlertView.of(record.value())
          .filter(alert -> alerts.put(alert.id(), alert) == null)
          .ifPresent(alert -> lines.add(alert.line()));
    } else if (printedRecords < MAX_PRINTED_RECORDS) {
      printedRecords++;
      var decoded = registry.decode(record);
      lines.add("output of " + record.topic() + ": " + text(decoded.key(), decoded.value()));
    }
  }

  public int alerts() {
    return alerts.size();
  }

  private static String text(byte[] key, byte[] value) {
    var text = (key == null ? "" : text(key) + " = ") + (value == null ? "null" : text(value));
    return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + " …" : text;
  }

  private static String text(byte[] bytes) {
    return PrintableText.of(new String(bytes, StandardCharsets.UTF_8).strip());
  }

  private void writeFile() throws IOException {
    if (file != null) {
      Files.write(file, alerts.values().stream().map(AlertView::jsonLine).toList());
    }
  }

  @Override
  public void close() {
    reader.close();
  }
}
