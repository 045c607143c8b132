package io.hamstring.operator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomType;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays 24 hours with noise and with gaps in the evidence. Each incident is reported once, and
 * nothing else is.
 */
@Tag("simulations")
class DayOfIncidentsTest {

  /** Records a second that the stage can process in each partition. */
  private static final int CAPACITY = 100;

  private final PolledStage stage = new PolledStage();
  private final PolledStage.Worker worker = stage.worker("w-0");
  private Random random;
  private boolean isBlocked;
  private Set<SymptomType> expected = Set.of();

  static LongStream seeds() {
    long first = Long.getLong("hamstring.firstSeed", 1);
    return LongStream.range(first, first + Long.getLong("hamstring.days", 2));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachIncidentIsReportedOnceAndEndsAfterItsRemedy(long seed) {
    random = new Random(seed);
    stage.setPace(new StagePace(Duration.ZERO, 0, seed % 2 == 0, Optional.empty()));
    resumeWork();

    play(120, minute -> minute == 10 ? 30 * CAPACITY : 20);
    assertThat(stage.raised()).as("a nightly burst").doesNotContain(SymptomType.FALLING_BEHIND);

    // The first burst is longer, or a pause that gaps have stretched would really end the backlog.
    incident(
        SymptomType.FALLING_BEHIND,
        240,
        minute -> minute < 10 || minute % 20 < 8 ? 3 * CAPACITY : 0);
    incident(SymptomType.FALLING_BEHIND, 360, minute -> minute < 15 ? 2 * CAPACITY : CAPACITY);
    incident(
        SymptomType.FALLING_BEHIND,
        480,
        minute -> (int) (60 + 80 * Math.sin(Math.PI * minute / 480)));

    isBlocked = true;
    stage.process(0, CAPACITY);
    resumeWork();
    incident(SymptomType.POISON_RECORDS, 120, minute -> 20);
  }

  private void incident(SymptomType type, int minutes, IntUnaryOperator rate) {
    int earlier = stage.timesRaised(type);
    expected = Set.of(type);
    play(minutes, rate);
    expected = Set.of();
    assertThat(stage.timesRaised(type) - earlier).as("reports of %s", type).isOne();
    assertThat(stage.condition(type.id())).startsWith("True");

    isBlocked = false;
    resumeWork();
    stage.process(10 * CAPACITY, 10 * CAPACITY);
    play(25, minute -> 20);
    stage.process(CAPACITY, CAPACITY);
    stage.run(300);
    assertNoOtherAlert();
    assertThat(stage.condition("Healthy")).startsWith("True");
    assertThat(stage.timesRaised(type) - earlier).as("reports after the remedy").isOne();
  }

  private void play(int minutes, IntUnaryOperator rate) {
    for (int minute = 0; minute < minutes; minute++) {
      stage.receive(noisy(rate.applyAsInt(minute)), noisy(rate.applyAsInt(minute)));
      stage.run(60);
      if (random.nextInt(30) == 0) {
        assertNoOtherAlert();
        loseEvidence(10 + random.nextInt(200));
      }
    }
    assertNoOtherAlert();
  }

  private void assertNoOtherAlert(SymptomType... alsoTrue) {
    var alerts = new HashSet<>(stage.takeAlerts());
    alerts.removeAll(expected);
    alerts.removeAll(Set.of(alsoTrue));
    assertThat(alerts)
        .map(type -> stage.condition(type.id()))
        .as("false alerts %s", alerts)
        .isEmpty();
  }

  private int noisy(int rate) {
    return (int) Math.round(rate * random.nextDouble(0.9, 1.1));
  }

  private void loseEvidence(int seconds) {
    switch (random.nextInt(3)) {
      case 0 -> {
        stage.restartOperator();
        stage.runWithoutPolls(seconds);
      }
      case 1 -> {
        worker.freeze();
        stage.run(Math.min(seconds, 45));
      }
      default -> {
        worker.start();
        worker.report().recovering(FailureKind.TRANSPORT_LOST, 0).outsideTheGroup();
        stage.setKafkaDown(true);
        stage.run(seconds);
        stage.setKafkaDown(false);
        worker.start();
        stage.run(20);
        assertNoOtherAlert(SymptomType.KAFKA_UNREACHABLE);
      }
    }
    resumeWork();
  }

  private void resumeWork() {
    worker.start();
    if (isBlocked) {
      worker.report().owning(1).waiting(0, WaitReason.POISON_RECORD, stage.committed(0));
    } else {
      worker.report().owning(1).owning(0);
    }
  }
}
