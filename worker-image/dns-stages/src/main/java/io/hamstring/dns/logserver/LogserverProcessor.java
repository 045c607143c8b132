package io.hamstring.dns.logserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.DnsFields;
import io.hamstring.dns.format.IpAddress;
import io.hamstring.dns.format.IpAddress.SubnetPrefixLengths;
import io.hamstring.dns.format.LogLine;
import io.hamstring.dns.format.LogLineReader;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The logserver stage: forwards every line unchanged to each collector. The key is the client's
 * subnet, so that one worker sees a whole subnet, or the message id if the line has no client
 * address. The message id is in a header.
 *
 * @param keyedByMessageId whether the key is the message id, as in HAMSTRING. It spreads the lines
 *     of a client over all partitions.
 * @param topics receive all lines
 */
public record LogserverProcessor(
    boolean keyedByMessageId,
    SubnetPrefixLengths subnetPrefixLengths,
    LogLineReader reader,
    List<String> topics)
    implements StageProcessor<Void> {

  public static LogserverProcessor of(ConfigSection config, List<String> topics) {
    return new LogserverProcessor(
        config
            .choice("keyBy", List.of("subnet", "messageId"), each -> each, "subnet")
            .equals("messageId"),
        SubnetPrefixLengths.of(config),
        LogLineReader.of(config),
        topics);
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  @Override
  public Result<Void> process(Batch batch, Void state) {
    var result = new Result.Builder();
    for (var record : batch.records()) {
      var id = DeterministicId.of(record.id(), "message").getBytes(UTF_8);
      var key = key(record, id);
      var headers = List.of(new RecordHeader(LogLine.MESSAGE_ID_HEADER, id));
      for (var topic : topics) {
        result.output(topic, key, record.value(), headers, record);
      }
    }
    return result.build();
  }

  private byte[] key(InputRecord record, byte[] messageId) {
    if (keyedByMessageId || record.value() == null) {
      return messageId;
    }
    return clientOfPlainJson(record.value())
        .or(
            () ->
                Optional.ofNullable(reader.read(record).fields())
                    .flatMap(LogserverProcessor::client))
        .flatMap(IpAddress::parse)
        .map(subnetPrefixLengths::of)
        .map(subnet -> subnet.getBytes(UTF_8))
        .orElse(messageId);
  }

  private static Optional<String> client(JsonNode line) {
    return Json.text(line, LogLine.SRC_IP);
  }

  /**
   * Reads the client of a record of Zeek or HAMSTRING's sensor without parsing all of it. Only the
   * field with the queried name shows the format: Suricata's {@code src_ip} may be the resolver.
   */
  private Optional<String> clientOfPlainJson(byte[] line) {
    if (reader.hasMapping() || line.length == 0 || line[0] != '{') {
      return Optional.empty();
    }
    String ofZeek = null;
    String ofSensor = null;
    try (var parser = Json.factory().createParser(line)) {
      parser.nextToken();
      for (var name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        switch (name) {
          case LogLine.ZEEK_SRC_IP -> ofZeek = parser.nextTextValue();
          case LogLine.SRC_IP -> ofSensor = parser.nextTextValue();
          case "query" -> {
            return Optional.ofNullable(ofZeek);
          }
          case DnsFields.NAME -> {
            return Optional.ofNullable(ofSensor);
          }
          case "event_type" -> {
            return Optional.empty();
          }
          default -> parser.nextToken();
        }
        parser.skipChildren();
      }
      return Optional.empty();
    } catch (IOException broken) {
      return Optional.ofNullable(ofSensor);
    }
  }
}
