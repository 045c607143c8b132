package io.hamstring.recovery.commit;

import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.records.TimerOutputId;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.Result;
import io.hamstring.stage.internal.TimerRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds what an audit of the whole pipeline needs: headers with the source record IDs, and records
 * in the audit topic for input records without output. Both are optional.
 */
public record AuditTrail(String stage, Audit audit) {

  /** Adds headers with source IDs and stage name, if this is enabled. */
  OutputRecord withAuditHeaders(OutputRecord output) {
    if (!audit.recordIds()) {
      return output;
    }
    var partition = output.source().partition();
    var headers = new ArrayList<RecordHeader>(output.headers().size() + 3);
    headers.addAll(output.headers());
    headers.add(header(SourceRecordIds.HEADER, idOf(output)));
    headers.add(header(SourceRecordIds.STAGE_HEADER, stage));
    if (output.lookBack().length > 0) {
      headers.add(
          header(
              SourceRecordIds.LOOK_BACK_HEADER,
              SourceRecordIds.encoded(
                  partition.topic(), partition.number(), output.lookBack(), 0)));
    }
    return output.withHeaders(headers);
  }

  private static String idOf(OutputRecord output) {
    var partition = output.source().partition();
    if (output.source() instanceof TimerRecord timer) {
      var id = TimerId.of(timer.key(), timer.name(), timer.time());
      return new TimerOutputId(
              partition.topic(), partition.number(), id, timer.offset(), output.ordinal())
          .encoded();
    }
    return SourceRecordIds.encoded(
        partition.topic(), partition.number(), Result.offsets(output.sources()), output.ordinal());
  }

  /** One audit record per rule that ended input records of a batch; none if auditing is off. */
  public List<OutputRecord> auditRecords(List<RecordWithoutOutput> withoutOutput) {
    if (audit.topic() == null || withoutOutput.isEmpty()) {
      return List.of();
    }
    Map<Rule, List<InputRecord>> byRule = new LinkedHashMap<>();
    for (var recordWithoutOutput : withoutOutput) {
      byRule
          .computeIfAbsent(
              new Rule(recordWithoutOutput.outcome(), recordWithoutOutput.rule()),
              rule -> new ArrayList<>())
          .add(recordWithoutOutput.record());
    }
    var lines = new ArrayList<OutputRecord>(byRule.size());
    byRule.forEach((rule, records) -> lines.add(auditRecord(rule, records)));
    return lines;
  }

  private OutputRecord auditRecord(Rule rule, List<InputRecord> records) {
    var partition = records.get(0).partition();
    var sources =
        SourceRecordIds.encoded(partition.topic(), partition.number(), Result.offsets(records), 0);
    var json =
        "{\"stage\":%s,\"sources\":%s,\"outcome\":%s,\"rule\":%s}"
            .formatted(
                quoted(stage),
                quoted(sources),
                quoted(rule.recordOutcome.name()),
                quoted(rule.rule));
    return new OutputRecord(
            audit.topic(),
            stage.getBytes(StandardCharsets.UTF_8),
            json.getBytes(StandardCharsets.UTF_8),
            List.of(),
            records,
            0,
            OutputRecord.NO_LOOK_BACK)
        .withTimestamp(OutputRecord.TIME_OF_WRITING);
  }

  private static RecordHeader header(String name, String value) {
    return new RecordHeader(name, value.getBytes(StandardCharsets.UTF_8));
  }

  private static String quoted(String text) {
    var json = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        json.append('\\').append(c);
      } else if (c < ' ') {
        json.append("\\u%04x".formatted((int) c));
      } else {
        json.append(c);
      }
    }
    return json.append('"').toString();
  }

  private record Rule(RecordOutcome recordOutcome, String rule) {}
}
