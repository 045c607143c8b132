package io.hamstring.dns.alerter;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.support.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertFormatTest {

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          www.evil.com                     => www[.]evil[.]com
          <!channel> & <https://a.de|open> => &lt;!channel&gt; &amp; &lt;https[:]//a[.]de|open&gt;
          @here [open](//1.2.3.4)          => [@]here [open] (//1.2.3.4)
          a。de.(x)                        => a[.]de[.] (x)
          'a\u001b\\n'                     => a\\x1b\\n
          """)
  void aNameInAChatIsNeitherLinkNorMention(String name, String shown) {
    var message = AlertFormat.SLACK.of(alert(name));

    assertThat(message.get("text").asText())
        .isEqualTo("10.9.8.7 asked for names under evil[.]com: " + shown + " (severity: high)");
    assertThat(message.toString())
        .endsWith("\"mrkdwn\":false,\"unfurl_links\":false,\"unfurl_media\":false}");
  }

  @Test
  void theAlertOfAnotherProgramIsAlsoHarmlessInAChat() {
    var alert = Json.object().put("name", "<!here> evil.com" + "x".repeat(10_000));

    assertThat(AlertFormat.SLACK.of(alert).get("text").asText())
        .startsWith("{\"name\":\"&lt;!here&gt; evil[.]com")
        .hasSizeLessThan(4_100);
  }

  @Test
  void anAlertInEcsGivesTheSameMessageAndTime() {
    var alert = alert("evil.com");
    var ecs = AlertFormat.ECS.of(alert);

    assertThat(AlertFormat.SLACK.of(ecs)).isEqualTo(AlertFormat.SLACK.of(alert));
    assertThat(AlertFormat.SPLUNK.of(ecs).get("time")).hasToString("1772366400.250");
  }

  @Test
  void splunkGetsTheTimeOfTheLastQuery() {
    var ofHamstring = Json.object().put("alert_timestamp", "2026-03-01T12:00:01");

    assertThat(AlertFormat.SPLUNK.of(alert("a.de")).get("time")).hasToString("1772366400.250");
    assertThat(AlertFormat.SPLUNK.of(ofHamstring).get("time")).hasToString("1772366401.000");
    assertThat(AlertFormat.SPLUNK.of(Json.object()).has("time")).isFalse();
  }

  private static ObjectNode alert(String name) {
    var alert =
        Json.object()
            .put("client", "10.9.8.7")
            .put("reason", "asked for names under evil.com")
            .put("severity", "high")
            .put("last_query", "2026-03-01T12:00:00.250Z");
    alert.putArray("names").add(name);
    return alert;
  }
}
