package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The output keeps only the results of the records from offset 15 on. */
class RewindRetentionTest extends ReplayScenario {

  private static final TopicRetention INPUT = new TopicRetention("in", Long.MAX_VALUE, true);

  @BeforeEach
  void limitTheOutput() {
    now = Instant.ofEpochSecond(100);
    group.retentions = List.of(INPUT, new TopicRetention("out", 85_000, true));
  }

  @Test
  void rewindIsRefusedUntilTheRetentionIsRaised() {
    run("id: r1, action: fromBeginning");

    assertThat(last().phase()).isEqualTo(Replay.Phase.FAILED);
    assertThat(last().message()).contains("set retention.ms=-1 on out");
    assertThat(wasStopped).isFalse();

    group.retentions = List.of(INPUT, new TopicRetention("out", Long.MAX_VALUE, true));
    run("id: r2, action: fromBeginning");
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @Test
  void confirmationAppliesToOneRequest() {
    runConfirmingR1("r1");
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);

    group.offsets.put(FIRST, new StageGroup.Offset(50, METADATA));
    runConfirmingR1("r2");
    assertThat(last().message()).contains("new-group=hamstring_security_dns_a@<id of the request>");
  }

  @Test
  void rewindWithinTheRetentionRuns() {
    run("id: r1, action: fromTime, time: '1970-01-01T00:00:15Z'");
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fromBeginning", "fromTime, time: '1970-01-01T00:00:20Z'"})
  void startOfAGroupWithoutOffsetsIsCheckedToo(String action) {
    group.offsets.clear();
    run("id: r1, action: " + action);
    assertThat(last().message()).contains("set retention.ms=-1 on out");

    group.logs.put("in", new StageGroup.Log("id", 15, 100));
    run("id: r2, action: " + action);
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  @Test
  void missingPermissionSkipsTheRule() {
    group.retentions = List.of(INPUT);
    run("id: r1, action: fromBeginning");
    assertThat(last().phase()).isEqualTo(Replay.Phase.COMPLETED);
  }

  private void runConfirmingR1(String id) {
    var yaml =
        """
        metadata:
          name: dns
          namespace: security
          annotations: {hamstring.io/new-group: hamstring_security_dns_a@r1}
        spec:
        """
            + SPEC.formatted("{stage: a, action: fromBeginning, id: " + id + "}").indent(2);
    var resource = new KubernetesSerialization().unmarshal(yaml, HamstringPipeline.class);
    pipeline = SpecResolver.resolve(resource).pipeline().orElseThrow();
    IntStream.range(0, 5).forEach(_ -> step());
  }
}
