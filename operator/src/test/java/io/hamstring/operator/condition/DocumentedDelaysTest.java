package io.hamstring.operator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.TimeScale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentedDelaysTest {

  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "docs/monitoring.md");

  @Test
  void theTableHasTheDelayOfEachCondition() throws IOException {
    var rows =
        Pattern.compile("(?m)^\\| (\\d+) s \\|(.*)")
            .matcher(Files.readString(PAGE))
            .results()
            .toList();

    for (var type : SymptomType.values()) {
      long delay = DebounceTimes.of(type, TimeScale.REAL_TIME).raiseAfter().toSeconds();
      assertThat(
              rows.stream()
                  .filter(row -> row.group(2).contains("`" + type.id() + "`"))
                  .map(row -> Long.valueOf(row.group(1))))
          .as("the rows of %s in %s", type.id(), PAGE)
          .isEqualTo(delay == 0 ? List.of() : List.of(delay));
    }
  }
}
