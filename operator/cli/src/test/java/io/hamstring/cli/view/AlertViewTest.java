package io.hamstring.cli.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlertViewTest {

  private static final String SIMPLE =
      "{\"alert_id\":\"a\",\"update\":1,\"client\":\"10.0.0.1\",\"detector\":\"dga\","
          + "\"reason\":\"asked for 7 domains\",\"domains\":[\"x.com\"],"
          + "\"names\":[\"www.x.com\",\"NAME\"],\"score\":0.974}";

  @Test
  void anAlertIsALineWithClientReasonNamesAndScore() {
    assertThat(view(SIMPLE.replace("NAME", "y.x.com")).line())
        .isEqualTo("alert  10.0.0.1        asked for 7 domains: www.x.com, y.x.com (score 0.97)");
  }

  @Test
  void longNamesAreShortenedInTheMiddle() {
    var alert = view(SIMPLE.replace("\"www.x.com\",", "").replace("NAME", "q".repeat(200) + ".de"));

    assertThat(alert.line()).contains(": qqqqqqqqqqqqqqqqqqqq…").contains("qqq.de (score");
    assertThat(alert.line()).hasSizeLessThan(130);
  }

  @Test
  void aNameCannotForgeALineOfTheTerminalOrOfTheFile() {
    var alert = view(SIMPLE.replace("NAME", "\\u001b[31m\\nalert \\u009b\\ud800"));

    assertThat(alert.line()).contains("www.x.com, \\x1b[31m\\nalert \\x9b\\ud800 (score");
    assertThat(alert.jsonLine()).matches("\\p{Print}+");
    assertThat(view(alert.jsonLine())).isEqualTo(alert);
  }

  @Test
  void allFormatsHaveTheSameFields() {
    var ecs = view("{\"@timestamp\":\"x\",\"message\":\"y\",\"hamstring\":" + SIMPLE + "}");
    var hamstring =
        view(
            "{\"overall_score\":0.9,\"result\":[{\"domain_names\":[\"x.com\"]}],"
                + "\"src_ip\":\"10.0.0.1\",\"suspicious_batch_id\":\"b\","
                + "\"detector_name\":\"dga\"}");

    assertThat(ecs).isEqualTo(view(SIMPLE));
    assertThat(hamstring.client()).isEqualTo("10.0.0.1");
    assertThat(hamstring.domains()).containsExactly("x.com");
    assertThat(hamstring.jsonLine())
        .contains("\"client\":\"10.0.0.1\"", "\"detector\":\"dga\"", "\"reason\":");
  }

  @Test
  void otherValuesAreNoAlerts() {
    assertThat(AlertView.of("text".getBytes(UTF_8))).isEmpty();
    assertThat(AlertView.of("[]".getBytes(UTF_8))).isEmpty();
  }

  private static AlertView view(String json) {
    return AlertView.of(json.getBytes(UTF_8)).orElseThrow();
  }
}
