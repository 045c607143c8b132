package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerParserTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "'exception': {'a': 1}, 'stackTrace': ['b'],",
        "'exception': '', 'stackTrace': null,"
      })
  void aFailureNeedsNoDetails(String details) throws Exception {
    var failure = failureWith(details);

    assertThat(failure.getMessage()).isEqualTo("the sidecar failed: no");
    assertThat(failure.remoteType()).isEqualTo("the sidecar failed");
    assertThat(failure.remoteStackTrace()).isEmpty();
  }

  @Test
  void longDetailsAreCut() throws Exception {
    var failure =
        failureWith("'exception': '%1$s', 'stackTrace': '%1$s',".formatted("x".repeat(50_000)));

    assertThat(failure.remoteType()).hasSize(200);
    assertThat(failure.remoteStackTrace().orElseThrow()).hasSize(8_000);
  }

  private static SidecarFailedException failureWith(String details) throws Exception {
    var json = "{'stop': {" + details + "'id': '0', 'cause': 'failed', 'reason': 'no'}}";
    var answer =
        AnswerParser.parse(json.replace('\'', '"').getBytes(UTF_8), false, Set.of(Feature.STOP));
    return (SidecarFailedException) answer.stop().failure();
  }
}
