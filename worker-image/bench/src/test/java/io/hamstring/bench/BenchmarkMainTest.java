package io.hamstring.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchmarkMainTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --size 3            | --size must be at least 8
          --size 2000000      | --size must be at most
          --seconds 0         | --seconds must be at least
          --seconds 5000      | --seconds must be at most
          --rounds 0          | --rounds must be at least 1
          --warm-up-rounds -1 | --warm-up-rounds must not be negative
          --workloads fast    | --workloads
          --only core,streams | streams is no candidate of the workloads [transform, latency]
          --only parallel     | or change --workloads
          event-time --size 10 | --size must be between 80 and
          event-time --heap 16 | --heap must be at least 64
          lookup --rows 0     | --rows must be between 1 and
          lookup --writes 0   | --writes and --rounds must be at least 1
          new-worker --rate 0 | --rate must be at least 1
          new-worker --ages 2000 | --rate times the highest of --ages must be at most
          new-worker --baseline absent | absent has no worker image
          """)
  void anInvalidOptionIsNamedBeforeABrokerStarts(String arguments, String message) {
    var errors = new StringWriter();
    var command = new CommandLine(new BenchmarkMain()).setErr(new PrintWriter(errors));

    assertThat(command.execute(arguments.split(" "))).isEqualTo(2);
    assertThat(errors.toString().lines().findFirst().orElseThrow()).contains(message);
  }
}
