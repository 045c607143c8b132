package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.telemetry.LiveStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureRateTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      nullValues = "unknown",
      textBlock =
          """
          # situation,                       known,   records, given up, lately, given up, next
          no records,                        unknown, 0,       0,        0,      0,        unknown
          too few records,                   unknown, 99,      0,        99,     0,        unknown
          only good records,                 unknown, 100,     0,        0,      0,        0
          records of a version on trial,     unknown, 0,       0,        5000,   0,        unknown
          idle workers of a new operator,    unknown, 9000,    3,        0,      0,        1000
          the first bad record,              0,       500,     1,        20,     1,        316
          the last records before a pause,   100,     9000,    90,       150,    0,        100
          sleep,                             100,     0,       0,        0,      0,        100
          sleep after only good records,     0,       0,       0,        0,      0,        0
          a short wake without bad records,  100,     300,     0,        300,    0,        100
          a burst of bad records,            1000,    9000,    8000,     8000,   8000,     100
          many good records after the burst, 100,     50000,   8000,     10000,  0,        0
          a pause after those good records,  0,       50000,   8000,     0,      0,        0
          just below a power of ten,         1000,    9990,    10,       999,    1,        1000
          just above the next step,          100,     3170,    10,       317,    1,        100
          one bad record more than expected, 10000,   10000,   2,        10000,  2,        10000
          twice as many bad records,         1000,    100000,  200,      5000,   10,       316
          far fewer bad records,             100,     50000,   10,       5000,   1,        3162
          """)
  void onlyRecordsChangeWhatIsRemembered(
      String situation,
      Long known,
      long records,
      long givenUp,
      long recordsLately,
      long givenUpLately,
      Long next) {
    var lately = new LiveStage.Kafka(true, recordsLately, givenUpLately);

    assertThat(FailureRate.next(of(known), records, givenUp, lately)).isEqualTo(of(next));
    assertThat(FailureRate.next(of(next), records, givenUp, lately))
        .as("repeated")
        .isEqualTo(of(next));
  }

  private static Tolerance of(Long recordsPerFailure) {
    return recordsPerFailure == null
        ? new Tolerance.Unknown()
        : Tolerance.ofRecordsPerFailure(recordsPerFailure);
  }
}
