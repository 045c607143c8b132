package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.support.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogLineTest {

  private static final String ZEEK_TEXT =
      String.join(
          "\t",
          "1521911720.865716",
          "CqKst5",
          "10.47.1.100",
          "41772",
          "10.0.0.100",
          "53",
          "udp",
          "36329",
          "0.000870",
          "ise.wrccdc.org",
          "1",
          "C_INTERNET",
          "1",
          "A",
          "0",
          "NOERROR",
          "F",
          "F",
          "T",
          "T",
          "0",
          "a\\x2cb.example,134.71.3.16",
          "2230.000000,41830.000000",
          "F");

  private static final String SENSOR =
      "{\"ts\":\"2018-03-24T17:15:20.865716\",\"uid\":\"CqKst5\",\"src_ip\":\"10.47.1.100\","
          + "\"src_port\":41772,\"dns_server_ip\":\"10.0.0.100\",\"dns_server_port\":53,"
          + "\"domain_name\":\"ise.wrccdc.org\",\"record_type\":\"A\","
          + "\"response_ip\":[\"a,b.example\",\"134.71.3.16\"],\"ttls\":[2230.000000,41830.000000],"
          + "\"rejected\":false,\"status_code_id\":0,\"status_code\":\"NOERROR\"";

  @Test
  void aTabSeparatedLineOfZeekIsReadLikeItsJson() {
    assertThat(fields(ZEEK_TEXT)).startsWith(SENSOR);
  }

  @Test
  void columnsThatASiteAddsAtTheEndAreIgnored() {
    assertThat(fields(ZEEK_TEXT + "\tadded")).isEqualTo(fields(ZEEK_TEXT));
  }

  @Test
  void aTabSeparatedLineMayEndAsOnWindows() {
    assertThat(fields(ZEEK_TEXT + "\r")).isEqualTo(fields(ZEEK_TEXT));
  }

  @Test
  void unsetAndEmptyValuesOfZeekAreLeftOut() {
    var unanswered =
        ZEEK_TEXT
            .replace("0\tNOERROR", "-\t-")
            .replace("a\\x2cb.example,134.71.3.16", "(empty)")
            .replace("2230.000000,41830.000000", "-");

    assertThat(fields(unanswered))
        .contains("\"response_ip\":[]")
        .doesNotContain("ttls", "status_code");
  }

  @Test
  void linesInsideTheEventsOfALogShipperAreRead() {
    var text = ZEEK_TEXT.replace("\\", "\\\\").replace("\t", "\\t");

    assertThat(fields("{\"@timestamp\":\"2026-01-01T00:00:00Z\",\"message\":\"" + text + "\"}"))
        .startsWith(SENSOR);
    assertThat(fields("{\"message\":\"{\\\"src_ip\\\":\\\"10.0.0.1\\\"}\",\"host\":{}}"))
        .isEqualTo("{\"src_ip\":\"10.0.0.1\"}");
  }

  /** Suricata 4, 5 to 7, and 8. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"type\":\"answer\",\"id\":1,\"rcode\":\"NOERROR\",\"rrname\":\"example.com\","
            + "\"rrtype\":\"A\",\"ttl\":8,\"rdata\":\"192.0.2.1\"}",
        "{\"version\":2,\"type\":\"answer\",\"id\":1,\"qr\":true,\"rrname\":\"example.com\","
            + "\"rrtype\":\"A\",\"rcode\":\"NOERROR\",\"answers\":[{\"rrname\":\"example.com\","
            + "\"rrtype\":\"A\",\"ttl\":8,\"rdata\":\"192.0.2.1\"}],\"grouped\":{\"A\":[\"x\"]}}",
        "{\"version\":2,\"type\":\"answer\",\"id\":1,\"rrname\":\"example.com\",\"rrtype\":\"A\","
            + "\"rcode\":\"NOERROR\",\"grouped\":{\"A\":[\"192.0.2.1\"]}}",
        "{\"version\":3,\"type\":\"response\",\"tx_id\":1,\"opcode\":0,\"rcode\":\"NOERROR\","
            + "\"queries\":[{\"rrname\":\"example.com\",\"rrtype\":\"A\"}],"
            + "\"answers\":[{\"rrname\":\"other\",\"rrtype\":\"A\",\"rdata\":\"192.0.2.1\"}]}",
      })
  void aResponseOfSuricataIsReadInAllVersions(String dns) {
    assertThat(fields(suricata(dns)))
        .isEqualTo(
            "{\"ts\":\"2026-03-02T08:14:05.118204\",\"uid\":\"77\",\"src_ip\":\"10.0.0.23\","
                + "\"src_port\":51544,\"dns_server_ip\":\"10.0.0.1\",\"dns_server_port\":53,"
                + "\"domain_name\":\"example.com\",\"record_type\":\"A\","
                + "\"response_ip\":[\"192.0.2.1\"],\"status_code\":\"NOERROR\"}");
  }

  @Test
  void theClientIsTheOneThatUsesAnotherPortThanDns() {
    var response = suricata("{\"type\":\"answer\",\"rrname\":\"a.de\",\"rcode\":\"NXDOMAIN\"}");
    var byFlow = response.replace("src_", "x_").replace("dest_", "src_").replace("x_", "dest_");

    assertThat(fields(byFlow)).isEqualTo(fields(response)).contains("\"src_ip\":\"10.0.0.23\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          #fields ts uid                                                  | header of a Zeek log
          {"event_type":"stats","timestamp":"x"}                          | not a DNS event of Suricata
          {"event_type":"dns","dns":{"type":"query","rrname":"a.de"}}     | query of Suricata without its response
          {"event_type":"dns","dns":{"version":3,"type":"request"}}       | query of Suricata without its response
          """)
  void correctLinesThatSayNothingAboutAnAnswerAreIgnored(String line, String reason) {
    assertThat(LogLine.parse(line.getBytes(UTF_8)))
        .hasValueSatisfying(parsed -> assertThat(parsed.ignoredBecause()).isEqualTo(reason));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "text", "# text", "[]", "7", "1521911720.8\tC1", "{\"message\":\"text\"}"})
  void otherFormatsAreUnknown(String line) {
    assertThat(LogLine.parse(line.getBytes(UTF_8))).isEmpty();
  }

  @Test
  void aZeekLineWithOtherColumnsIsNotReadWrongly() {
    var columns = ZeekColumns.ofHeader("#fields\tts\tquery".getBytes(UTF_8)).orElseThrow();

    assertThat(columns.parse("1.5\ta.de".getBytes(UTF_8)))
        .hasValueSatisfying(
            line -> assertThat(line).hasToString("{\"ts\":1.5,\"query\":\"a.de\"}"));
    assertThat(LogLine.parse(ZEEK_TEXT.replace("udp\t", "").getBytes(UTF_8))).isEmpty();
    assertThat(LogLine.parse(ZEEK_TEXT.replace("udp\t", "udp\tnew\t").getBytes(UTF_8))).isEmpty();
  }

  @Test
  void aZeekDnsLineIsConvertedToTheSensorsFormat() {
    var zeek =
        "{\"_path\":\"dns\",\"ts\":\"2018-03-24T17:15:20.865716Z\",\"uid\":\"CqKst5\","
            + "\"id.orig_h\":\"10.47.1.100\",\"id.orig_p\":41772,\"id.resp_h\":\"10.0.0.100\","
            + "\"id.resp_p\":53,\"proto\":\"udp\",\"rtt\":0.0008699893951416016,"
            + "\"query\":\"ise.wrccdc.org\",\"qtype_name\":\"A\",\"rcode\":0,"
            + "\"rcode_name\":\"NOERROR\",\"answers\":[\"134.71.3.16\"],\"TTLs\":[2230.0],"
            + "\"rejected\":false}";

    assertThat(fields(zeek))
        .isEqualTo(
            "{\"ts\":\"2018-03-24T17:15:20.865716\",\"uid\":\"CqKst5\",\"src_ip\":\"10.47.1.100\","
                + "\"src_port\":41772,\"dns_server_ip\":\"10.0.0.100\",\"dns_server_port\":53,"
                + "\"domain_name\":\"ise.wrccdc.org\",\"record_type\":\"A\","
                + "\"response_ip\":[\"134.71.3.16\"],\"ttls\":[2230.0],\"rejected\":false,"
                + "\"status_code_id\":0,\"status_code\":\"NOERROR\",\"_path\":\"dns\","
                + "\"proto\":\"udp\",\"rtt\":0.0008699893951416016}");
  }

  @Test
  void anHttpLineKeepsItsOwnFields() {
    var zeek =
        "{\"ts\":1521911720.865716,\"id.orig_h\":\"10.0.0.1\",\"id.resp_h\":\"10.0.0.2\","
            + "\"id.resp_p\":80,\"method\":\"GET\",\"uri\":\"/\",\"status_code\":200}";

    assertThat(fields(zeek))
        .isEqualTo(
            "{\"ts\":\"2018-03-24T17:15:20.865716\",\"src_ip\":\"10.0.0.1\","
                + "\"dst_ip\":\"10.0.0.2\",\"dst_port\":80,\"method\":\"GET\",\"uri\":\"/\","
                + "\"status_code\":200}");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '\'',
      value = {
        "1521911720.865716,          '\"2018-03-24T17:15:20.865716\"'",
        "1521911720865,              '\"2018-03-24T17:15:20.865000\"'",
        "'\"1521911720.5\"',         '\"2018-03-24T17:15:20.500000\"'",
        "'\"2018-03-24T17:15:20Z\"', '\"2018-03-24T17:15:20\"'",
        "'\"yesterday\"',            '\"yesterday\"'",
        "true,                       true",
        "null,                       null",
      })
  void allTimestampFormatsOfZeekAreConverted(String ts, String shaped) {
    assertThat(fields("{\"ts\":" + ts + ",\"id.orig_h\":\"10.0.0.1\"}"))
        .isEqualTo("{\"ts\":" + shaped + ",\"src_ip\":\"10.0.0.1\"}");
  }

  @Test
  void aLineInTheSensorsFormatIsUnchanged() {
    var line = "{\"src_ip\":\"10.0.0.1\",\"ts\":\"2025-06-01T12:00:00\",\"x\":1.50,\"y\":1E+400}";

    assertThat(fields(line)).isEqualTo(line);
  }

  @Test
  void charactersBeyondAsciiAndLoneSurrogatesAreEscaped() {
    assertThat(fields("{\"q\":\"bücher \\ud800 \uD83D\uDE00\"}"))
        .isEqualTo("{\"q\":\"b\\u00fccher \\ud800 \\ud83d\\ude00\"}");
  }

  private static String suricata(String dns) {
    return "{\"timestamp\":\"2026-03-02T09:14:05.118204+0100\",\"flow_id\":77,"
        + "\"event_type\":\"dns\",\"src_ip\":\"10.0.0.1\",\"src_port\":53,"
        + "\"dest_ip\":\"10.0.0.23\",\"dest_port\":51544,\"proto\":\"UDP\",\"dns\":"
        + dns
        + "}";
  }

  private static String fields(String line) {
    var parsed = LogLine.parse(line.getBytes(UTF_8)).orElseThrow();
    assertThat(parsed.ignoredBecause()).isNull();
    return new String(Json.bytes(parsed.fields()), UTF_8);
  }
}
