package io.hamstring.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class RecoveryStepTest {

  private static final Duration DELAY = Duration.ofSeconds(1);

  /** A consumer, and a producer with an open transaction. */
  private static final OpenClients ALL = new OpenClients(true, true, true, false);

  /** The clients of a standby worker. */
  private static final OpenClients STANDBY = new OpenClients(false, false, true, true);

  /** The same table as on the architecture page. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          STALE_BATCH,           ''
          OFFSETS_LOST,          ''
          COMMIT_REFUSED,        AbortTransaction AwaitNewGeneration RetryCommit
          RECORD_REJECTED,       AbortTransaction RetryCommit
          MEMBERSHIP_LOST,       AbortTransaction CloseConsumer BackOff OpenConsumer
          ASSIGNOR_REFUSED,      AbortTransaction CloseConsumer BackOff OfferAllAssignors OpenConsumer
          INSTANCE_FENCED,       AbortTransaction CloseConsumer BackOff OpenConsumer
          PROCESSOR_UNAVAILABLE, AbortTransaction CloseConsumer BackOff OpenConsumer
          TRANSPORT_LOST,        AbortTransaction CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          NOT_AUTHORIZED,        AbortTransaction CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          MISCONFIGURED,         AbortTransaction CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          TOPIC_MISSING,         AbortTransaction CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          TOPIC_RECREATED,       AbortTransaction CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          COMMIT_IN_DOUBT,       CloseConsumer CloseProducer BackOff OpenProducer OpenConsumer
          PRODUCER_LOST,         CloseConsumer CloseProducer BackOff RenewIncarnation OpenProducer OpenConsumer
          """)
  void eachFailureHasItsSteps(FailureKind kind, String steps) {
    assertThat(steps(kind, ALL)).isEqualTo(steps);
  }

  @ParameterizedTest
  @EnumSource(FailureKind.class)
  void theManualHasThePlanOfEveryKindOfFailure(FailureKind kind) throws IOException {
    assertThat(Files.readString(Path.of("../../operator/docs/architecture.md")))
        .contains("`" + kind + "`");
  }

  @Test
  void clientsAreNotClosedTwice() {
    assertThat(steps(FailureKind.TRANSPORT_LOST, OpenClients.NONE))
        .isEqualTo("BackOff OpenProducer OpenConsumer");
  }

  @Test
  void onlyOpenTransactionsAreAborted() {
    assertThat(steps(FailureKind.MEMBERSHIP_LOST, new OpenClients(false, true, true, false)))
        .isEqualTo("CloseConsumer BackOff OpenConsumer");
  }

  @Test
  void aDelayOfZeroNeedsNoBackOff() {
    assertThat(labels(RecoveryStep.after(FailureKind.MEMBERSHIP_LOST, ALL, Duration.ZERO, true)))
        .isEqualTo("AbortTransaction CloseConsumer OpenConsumer");
  }

  @ParameterizedTest
  @EnumSource(FailureKind.class)
  void noPlanWaitsInsideTheGroup(FailureKind kind) {
    for (var openClients : possibleClients().toList()) {
      var clients = openClients;
      for (var step : RecoveryStep.after(kind, openClients, DELAY, true)) {
        if (step == RecoveryStep.BACK_OFF) {
          assertThat(clients.consumer())
              .as("%s waits while it is a member of its group, holding %s", kind, openClients)
              .isFalse();
        }
        clients = clients.after(step);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(FailureKind.class)
  void theProducerIsOpenedBeforeTheConsumer(FailureKind kind) {
    for (var openClients : possibleClients().toList()) {
      var clients = openClients;
      for (var step : RecoveryStep.after(kind, openClients, DELAY, true)) {
        if (step == RecoveryStep.OPEN_CONSUMER) {
          assertThat(clients.producer()).as("%s holding %s", kind, openClients).isTrue();
        }
        clients = clients.after(step);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = FailureKind.class,
      names = {"COMMIT_IN_DOUBT", "PRODUCER_LOST"})
  void someTransactionsMustNotBeAborted(FailureKind kind) {
    for (var openClients : possibleClients().toList()) {
      assertThat(RecoveryStep.after(kind, openClients, DELAY, true))
          .doesNotContain(RecoveryStep.ABORT_TRANSACTION);
    }
  }

  @ParameterizedTest
  @MethodSource("possibleClients")
  void aStopClosesAllClients(OpenClients openClients) {
    var clients = openClients;
    for (var step : RecoveryStep.stop(openClients)) {
      clients = clients.after(step);
    }
    assertThat(clients).isEqualTo(OpenClients.NONE);
  }

  @ParameterizedTest
  @EnumSource(FailureKind.class)
  void aStandbyRemainsAStandbyAfterARecovery(FailureKind kind) {
    for (var openClients : possibleClients().toList()) {
      var steps = RecoveryStep.after(kind, openClients, DELAY, false);
      assertThat(steps).doesNotContain(RecoveryStep.OPEN_CONSUMER);
      assertThat(labels(steps).replace("PrepareConsumer", "OpenConsumer"))
          .isEqualTo(labels(RecoveryStep.after(kind, openClients, DELAY, true)));
    }
  }

  @ParameterizedTest
  @MethodSource("possibleClients")
  void eachRoleHasExactlyItsClients(OpenClients openClients) {
    var clients = openClients;
    for (var step : RecoveryStep.replaceConsumer(openClients, false)) {
      clients = clients.after(step);
    }
    assertThat(clients).isEqualTo(STANDBY);
    for (var step : RecoveryStep.open(clients, true)) {
      clients = clients.after(step);
    }
    assertThat(clients).isEqualTo(new OpenClients(false, true, true, false));
  }

  static Stream<OpenClients> possibleClients() {
    return Stream.of(
        OpenClients.NONE,
        new OpenClients(false, false, true, false),
        new OpenClients(false, true, true, false),
        new OpenClients(true, false, true, false),
        STANDBY,
        new OpenClients(false, false, false, true),
        ALL);
  }

  private static String steps(FailureKind kind, OpenClients openClients) {
    return labels(RecoveryStep.after(kind, openClients, DELAY, true));
  }

  private static String labels(List<RecoveryStep> steps) {
    return steps.stream().map(RecoveryStep::label).collect(Collectors.joining(" "));
  }

  @Test
  void delaysDoubleUpToAMaximumAndVary() {
    assertThat(delays(FailureKind.TRANSPORT_LOST, 0.5))
        .startsWith(250L, 500L, 1000L)
        .endsWith(10_000L);
    assertThat(delays(FailureKind.TRANSPORT_LOST, 0)).startsWith(187L, 375L, 750L).endsWith(7_500L);
    assertThat(delays(FailureKind.NOT_AUTHORIZED, 0.5))
        .startsWith(30_000L, 60_000L)
        .endsWith(300_000L);
    assertThat(delays(FailureKind.MEMBERSHIP_LOST, 0.5)).startsWith(0L, 250L, 500L);
  }

  private static List<Long> delays(FailureKind kind, double random) {
    return Arrays.stream(new int[] {1, 2, 3, 60})
        .mapToObj(attempt -> BackOffPolicy.DEFAULT.delay(kind, attempt, random).toMillis())
        .toList();
  }
}
