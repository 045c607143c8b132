package io.hamstring.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LocalRemediesTest {

  @Test
  void confirmationIsAlsoOfferedAsAnOptionForEachGroup() {
    var message =
        "confirm with the annotation hamstring.io/new-group=parse,totals; running workers continue"
            + " with the last valid spec";

    assertThat(LocalRemedies.in(message))
        .endsWith(
            "=parse,totals or, with --kafka, the option --confirm-group parse --confirm-group totals");
  }
}
