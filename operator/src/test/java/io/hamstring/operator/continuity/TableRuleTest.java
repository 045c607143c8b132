package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TableRuleTest extends EditScenario {

  private static String tableAndFeeder(String table, String fed) {
    return spec(
        stage(
            "name: enrich, inputs: {topics: [payments]}, lookupTables: [{name: t, topic: %s}]"
                .formatted(table),
            "Enrich"),
        stage(
            "name: feed, inputs: {topics: [changes]}, outputs: {topics: [%s]}".formatted(fed),
            "Feed"));
  }

  @Test
  void tableAndFeederMoveInSeparateEdits() {
    run(tableAndFeeder("old", "old"));
    assertThat(refusalOf(tableAndFeeder("new", "new")))
        .contains("would miss rows", "from old to new");
    assertThat(refusalOf(tableAndFeeder("new", "old, new"))).contains("would miss rows");

    apply(tableAndFeeder("old", "old, new"));
    assertThat(refusalOf(tableAndFeeder("new", "new"))).contains("would miss rows");
    apply(tableAndFeeder("new", "old, new"));
    assertAccepted(tableAndFeeder("new", "new"));
  }

  @Test
  void confirmationAcceptsTheMissingRows() {
    run(tableAndFeeder("old", "old"));
    confirmAsPrinted(refusalOf(tableAndFeeder("new", "new")), tableAndFeeder("new", "new"));
  }

  @Test
  void tableCanMoveToATopicOfOtherWritersOrBeforeTheFirstStart() {
    run(tableAndFeeder("old", "old"));
    assertAccepted(tableAndFeeder("external", "old"));

    run(tableAndFeeder("old", "old") + "suspend: true");
    assertAccepted(tableAndFeeder("new", "new"));
  }
}
