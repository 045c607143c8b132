package io.hamstring.dns.logserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.dns.format.IpAddress;
import io.hamstring.dns.format.IpAddress.SubnetPrefixLengths;
import io.hamstring.dns.format.LogLine;
import io.hamstring.stage.Batch;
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
    boolean keyedByMessageId, SubnetPrefixLengths subnetPrefixLengths, List<String> topics)
    implements StageProcessor<Void> {

  public static LogserverProcessor of(ConfigSection config, List<String> topics) {
    return new LogserverProcessor(
        config
            .choice("keyBy", List.of("subnet", "messageId"), each -> each, "subnet")
            .equals("messageId"),
        SubnetPrefixLengths.of(config),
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
      var key = key(record.value(), id);
      var headers = List.of(new RecordHeader(LogLine.MESSAGE_ID_HEADER, id));
      for (var topic : topics) {
        result.output(topic, key, record.value(), headers, record);
      }
    }
    return result.build();
  }

  private byte[] key(byte[] line, byte[] messageId) {
    if (keyedByMessageId || line == null) {
      return messageId;
    }
    return client(line)
        .map(subnetPrefixLengths::of)
        .map(subnet -> subnet.getBytes(UTF_8))
        .orElse(messageId);
  }

  /**
   * Reads the client's address. In the JSON formats of Zeek and HAMSTRING's sensor, it does not
   * parse the rest of the line.
   */
  private static Optional<IpAddress> client(byte[] line) {
    try (var parser = Json.factory().createParser(line)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return clientOfOtherFormat(line);
      }
      for (var name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        var value = parser.nextToken();
        if (name.equals("event_type")) {
          // Suricata's src_ip is the address of the server if the event is a response.
          return clientOfOtherFormat(line);
        }
        if (name.equals(LogLine.SRC_IP) || name.equals(LogLine.ZEEK_SRC_IP)) {
          return value == JsonToken.VALUE_STRING
              ? IpAddress.parse(parser.getText())
              : Optional.empty();
        }
        parser.skipChildren();
      }
    } catch (IOException noJson) {
      // The line may have another format.
    }
    return clientOfOtherFormat(line);
  }

  private static Optional<IpAddress> clientOfOtherFormat(byte[] line) {
    return LogLine.parse(line)
        .map(LogLine::fields)
        .flatMap(fields -> Json.text(fields, LogLine.SRC_IP))
        .flatMap(IpAddress::parse);
  }
}
