package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.Feeder;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeederGraphTest {

  private static final String FEED = stage("feed", "changes", "merchants", "");
  private static final String ENRICH = stage("enrich", "payments", "out", "{name: merchants}");
  private static final List<Feeder> LISTED =
      List.of(new Feeder("feed", "g-feed", List.of("changes"), "merchants"));

  private static String stage(String name, String input, String output, String tables) {
    return ("{name: %s, type: custom, processor: {className: a.B}, group: g-%1$s,"
            + " inputs: {topics: [%s]}, outputs: {topics: [%s]}, lookupTables: [%s]}")
        .formatted(name, input, output, tables);
  }

  private static FeederGraph graph(String... stages) {
    var spec = "kafka: {bootstrapServers: 'kafka:9092'}\nstages: [%s]";
    var resolved = TestSpecs.resolve(spec.formatted(String.join(", ", stages)));
    assertThat(resolved.problems()).isEmpty();
    return new FeederGraph(resolved.pipeline().orElseThrow().stages());
  }

  private static List<String> awaitedByFirst(String... stages) {
    var graph = graph(stages);
    return graph.feedersOf(graph.stages().get(0)).stream().map(Feeder::stage).toList();
  }

  @Test
  void upstreamStagesComeFirstAndOnlyOnce() {
    assertThat(
            awaitedByFirst(
                ENRICH,
                FEED,
                stage("second", "changes", "merchants", ""),
                stage("parse", "raw", "changes", ""),
                stage("unrelated", "raw", "payments", "")))
        .containsExactly("parse", "feed", "second");
  }

  @Test
  void aStageThatFeedsSeveralTablesIsListedForEach() {
    var reader = stage("enrich", "payments", "out", "{name: cards, topic: c}, {name: merchants}");
    var graph = graph(reader, stage("feed", "changes", "merchants, c", ""));

    assertThat(graph.feedersOf(graph.stages().get(0)))
        .extracting(Feeder::topic)
        .containsExactly("c", "merchants");
  }

  @Test
  void noStageWaitsForItselfOrInACircle() {
    assertThat(awaitedByFirst(ENRICH, stage("feed", "out", "merchants", ""))).isEmpty();
    assertThat(awaitedByFirst(ENRICH, stage("feed", "changes", "merchants", "{name: out}")))
        .isEmpty();
    assertThat(awaitedByFirst(ENRICH, FEED, stage("back", "out", "changes", ""))).isEmpty();
    assertThat(
            awaitedByFirst(
                ENRICH, stage("feed", "changes", "merchants", "{name: out, waitForFeeder: false}")))
        .containsExactly("feed");
  }

  @Test
  void neitherFeedersNorTheOptOutChangeTheReadersSettings() {
    var optOut = ENRICH.replace("merchants}", "merchants, waitForFeeder: false}");

    assertThat(awaitedByFirst(optOut, FEED)).isEmpty();
    assertThat(awaitedByFirst(ENRICH)).isEmpty();
    assertThat(graph(optOut, FEED).stages().get(0).settings())
        .isEqualTo(graph(ENRICH, FEED).stages().get(0).settings())
        .isEqualTo(graph(ENRICH).stages().get(0).settings());
  }

  @Test
  void feederOfAFeederIsAwaitedByThatFeederAndGetsItsInputFirst() {
    var graph =
        graph(
            ENRICH,
            stage("feed", "changes", "merchants", "{name: regions}"),
            stage("regions", "atlas", "regions", ""));

    assertThat(graph.readersOf("regions")).extracting(PipelineStage::name).containsExactly("feed");
    assertThat(graph.inputsOfFeeders()).containsExactly("atlas", "changes");
  }

  /** The groups that the workers of the first stage wait for after an edit. */
  private static List<String> awaitedAfterEdit(boolean mayRunOlderVersion, String... stages) {
    var graph = graph(stages);
    return graph.feedersForWorkersOf(graph.stages().get(0), LISTED, mayRunOlderVersion).stream()
        .map(Feeder::group)
        .toList();
  }

  @Test
  void olderVersionsWaitForTheFeederOfARemovedTable() {
    var withoutTable = stage("enrich", "payments", "out", "");

    assertThat(awaitedAfterEdit(true, withoutTable, FEED)).containsExactly("g-feed");
    assertThat(awaitedAfterEdit(true, withoutTable)).containsExactly("g-feed");
    assertThat(awaitedAfterEdit(true, withoutTable, FEED.replace("g-feed", "g-new")))
        .containsExactly("g-new");
    assertThat(awaitedAfterEdit(true, withoutTable, FEED.replace("changes", "out"))).isEmpty();
    assertThat(awaitedAfterEdit(false, withoutTable, FEED)).isEmpty();
  }

  @Test
  void allVersionsFollowTheSpecForATableThatStays() {
    var optOut = ENRICH.replace("merchants}", "merchants, waitForFeeder: false}");

    assertThat(awaitedAfterEdit(true, ENRICH, FEED)).containsExactly("g-feed");
    assertThat(awaitedAfterEdit(true, ENRICH)).isEmpty();
    assertThat(awaitedAfterEdit(true, optOut, FEED)).isEmpty();
  }

  @Test
  void aDrainingStageWaitsOnlyForRemainingFeedersAndKeepsItsOptOut() {
    var stages = graph(ENRICH, FEED).stages();
    var draining = PipelineStage.removed(stages.get(0).settings());
    var withFeeder = new FeederGraph(List.of(draining, stages.get(1)));

    assertThat(withFeeder.feedersForWorkersOf(draining, LISTED, false)).isEqualTo(LISTED);
    assertThat(withFeeder.feedersForWorkersOf(draining, List.of(), false)).isEmpty();
    assertThat(new FeederGraph(List.of(draining)).feedersForWorkersOf(draining, LISTED, true))
        .isEmpty();
  }

  @Test
  void theConfigMapEntryKeepsAnyGroupName() {
    var feeders =
        List.of(
            new Feeder("a", "my group,\n+ü", List.of("x", "y.z"), "shop.t"),
            new Feeder("b", "g", List.of("x"), "t"));

    assertThat(Feeder.parse(Feeder.format(feeders))).contains(feeders);
    assertThat(Feeder.parse("")).contains(List.of());
  }
}
