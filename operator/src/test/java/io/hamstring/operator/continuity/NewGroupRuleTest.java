package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.telemetry.KafkaFacts;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class NewGroupRuleTest extends EditScenario {

  private static final String BOOK =
      stage("name: book, inputs: {topics: [in]}, outputs: {topics: [out]}", "Book");
  private static final String GROUP = "hamstring_shop_orders_book";
  private static final String SINGLE = spec(BOOK);
  private static final String CHAIN = spec(PARSE, TOTALS);

  private boolean isConflict(String spec) {
    return judge(spec) instanceof Verdict.Refuse refusal && refusal.isConflict();
  }

  @Nested
  class RepeatedResults {

    @Test
    void renamedPipelineWaitsUntilItHasItsFormerGroup() {
      fill("in", "out");
      commit("hamstring_shop_former_book", "in");

      assertThat(refusalOf(SINGLE)).contains("topic out", "would be repeated", "former group");
      assertThat(isConflict(SINGLE)).isFalse();
      assertAccepted(SINGLE.replace("book,", "book, group: hamstring_shop_former_book,"));
    }

    @Test
    void startPositionOtherTopicOrConfirmationReleasesIt() {
      fill("in", "out");
      var refusal = refusalOf(SINGLE);
      assertThat(refusal)
          .contains("[--group " + GROUP + " --topic in]", "replace out in the spec")
          .doesNotContain("prefix");

      assertAccepted(SINGLE.replace("[out]", "[other]"));
      commit(GROUP, "in");
      assertAccepted(SINGLE);
      offsets.clear();
      confirmAsPrinted(refusal, SINGLE);
    }

    @Test
    void otherPipelineExplainsRecordsOnlyIfItStartsFromOtherInput() {
      fill("in", "out");
      var unrelated = SINGLE.replace("[in]", "[refunds]");

      others.add(pipeline("elsewhere", unrelated.replace("kafka:9092", "other:9092")));
      assertThat(refusalOf(SINGLE)).as("another cluster").isNotEmpty();
      others.add(pipeline("refunds", unrelated));
      assertAccepted(SINGLE);
      others.add(pipeline("former", CHAIN));
      assertThat(refusalOf(SINGLE)).as("Helm has not deleted the former name yet").isNotEmpty();
    }

    @Test
    void resultsAtTheEndOfTheChainCountAfterTheIntermediateOnesHaveExpired() {
      fill("in", "out");
      assertThat(refusalOf(CHAIN)).contains("topic out", "stage parse");

      commit("totals", BETWEEN);
      assertThat(refusalOf(CHAIN)).as("totals would only pass the repetition on").isNotEmpty();
    }

    @Test
    void chainWithoutOffsetsGetsTheExactWayFirstAndOneConfirmation() {
      fill("in", BETWEEN, "out");

      var refusal = refusalOf(CHAIN);

      assertThat(refusal)
          .containsSubsequence(
              "former group",
              "[--group totals --topic " + BETWEEN + "] [--group parse --topic in]",
              "replace out in the spec with a new topic and set spec.kafka.topics.prefix",
              "stage totals would process both the existing and the new results",
              "new-group=parse,totals");
      assertAccepted(withKafka("topics: {prefix: own.}", CHAIN.replace("[out]", "[other]")));
      annotation = "totals";
      confirmAsPrinted(refusalOf(CHAIN), CHAIN);
      assertThat(annotation).isEqualTo("totals,parse");
    }

    @Test
    void suspendedPipelineIsJudgedWhenItResumes() {
      fill("in", "out");
      apply(SINGLE + "suspend: true");

      assertThat(refusalOf(SINGLE)).contains("would be repeated");
    }

    @Test
    void firstStartWaitsForKafkaUnlessItIsConfirmed() {
      outage = new Answer.Pending();
      assertThat(judge(CHAIN)).isInstanceOf(Verdict.Wait.class);

      outage = new Answer.Failed("cannot describe in: denied", true);
      var wait = (Verdict.Wait) judge(CHAIN);

      assertThat(wait.isNotAuthorized()).isTrue();
      confirmAsPrinted(wait.message(), CHAIN);
    }
  }

  @Nested
  class HarmlessStarts {

    @Test
    void emptyInput() {
      fill("out");
      topics.put("in", new KafkaFacts.Topic(false, null));
      assertAccepted(SINGLE);
    }

    @Test
    void emptyOrMissingOutputs() {
      fill("in");
      topics.put(BETWEEN, new KafkaFacts.Topic(false, null));
      assertAccepted(CHAIN);
    }

    @Test
    void autoOffsetResetLatest() {
      fill("in", "out");
      assertAccepted(withKafka("autoOffsetReset: latest", SINGLE));
    }

    @Test
    void interruptedFirstStart() {
      fill("in", BETWEEN);
      commit("parse", "in");
      assertAccepted(CHAIN);
    }

    @Test
    void pipelineThatIsAppliedAgainWithItsOffsets() {
      fill("in", BETWEEN, "out");
      commit("parse", "in");
      commit("totals", BETWEEN);
      assertAccepted(CHAIN);
    }

    @Test
    void plannedMigration() {
      fill("in", BETWEEN, "out");
      commit("parse", "in");
      commit("totals", BETWEEN);
      run(CHAIN.replace("kafka:9092", "primary:9092"));
      assertAccepted(CHAIN);
    }

    @Test
    void addedPartitionsOrAnInputThatWasEmpty() {
      fill("in", "more", "out");
      commit(GROUP, new Partition("in", 3), 10);
      assertAccepted(SINGLE.replace("[in]", "[in, more]"));
    }

    @Test
    void sharedDeadLetterTopic() {
      fill("in", "dead");
      assertAccepted(SINGLE.replace("book,", "book, onPoison: {deadLetterTopic: dead},"));
    }

    @Test
    void outputThatAnotherStageOfThePipelineWrites() {
      fill("in", "refunds", "out");
      var both = spec(BOOK, BOOK.replace("book,", "refund,").replace("[in]", "[refunds]"));
      commit(GROUP, "in");
      assertAccepted(both);

      offsets.clear();
      run(SINGLE);
      assertAccepted(both);
    }

    @Test
    void editOfARunningPipelineDoesNotAskKafka() {
      run(CHAIN);
      outage = new Answer.Pending();
      assertAccepted(CHAIN.replace("a.Totals", "a.Sums"));
    }
  }

  @Nested
  class ForeignRecords {

    private static final String PLAIN =
        spec("{name: alerter, group: alerter, type: alerter, inputs: {topics: [in]}}");
    private static final String CLICKHOUSE = "monitoring: {clickhouse: {url: 'http://c:8123'}}\n";
    private static final String MONITORED = PLAIN + CLICKHOUSE;
    private static final String SINK = "hamstring_shop_orders_monitoring";

    @Test
    void intermediateRecordsWithoutOffsetsAreAConflict() {
      fill(BETWEEN);
      commit("totals", "another-topic");
      commit("parse", "another-topic");

      assertThat(isConflict(CHAIN)).isTrue();
      assertThat(refusalOf(CHAIN)).contains(BETWEEN, "another pipeline", "prefix");
      assertAccepted(withKafka("topics: {prefix: own.}", CHAIN));
      annotation = "parse";
      confirmAsPrinted(refusalOf(CHAIN), CHAIN);
    }

    @Test
    void offsetOfTheWriterSufficesOnlyWithoutHistory() {
      fill(BETWEEN);
      commit("parse", "in");
      run(spec(PARSE.replace("[in]}", "[in]}, outputs: {topics: [other]}")));
      assertThat(isConflict(CHAIN)).as("an added stage").isTrue();
      assertThat(refusalOf(CHAIN)).contains("set the topicName of stage totals");
      assertAccepted(CHAIN.replace("group: totals", "group: totals, topicName: unused"));

      commit("totals", BETWEEN);
      assertAccepted(CHAIN);
    }

    @Test
    void correctedAddressIsCheckedAgain() {
      fill(BETWEEN);
      run(CHAIN.replace("kafka:9092", "mistyped:9092") + "suspend: true");
      assertThat(isConflict(CHAIN)).isTrue();
    }

    @Test
    void topicThatThePipelineAlreadyWritesIsItsOwn() {
      fill(BETWEEN);
      run(spec(PARSE.replace("[in]}", "[in]}, outputs: {topics: [" + BETWEEN + "]}")));
      assertAccepted(CHAIN);
    }

    @Test
    void topicThatApplicationsAlsoFillGetsOnlyRemediesThatWork() {
      fill("in", "shared");
      var shared =
          spec(
              PARSE.replace("[in]}", "[in]}, outputs: {topics: [shared]}"),
              TOTALS.replace("stages: [parse]", "topics: [shared]"));

      var refusal = refusalOf(shared);

      assertThat(refusal).contains("replace shared").doesNotContain("prefix", "topicName");
      assertAccepted(shared.replace("shared", "own"));
      commit("parse", "in");
      commit("totals", "shared");
      assertAccepted(shared);
      offsets.clear();
      confirmAsPrinted(refusal, shared);
    }

    @Test
    void monitoringRowsOfAnotherPipelineAreAConflict() {
      MonitoringTopics.all().forEach(NewGroupRuleTest.this::fill);
      assertThat(refusalOf(MONITORED)).contains("topic clickhouse_", "prefix", "=" + SINK);
      assertAccepted(withKafka("topics: {prefix: own.}", MONITORED));
      assertAccepted(spec("{name: central, type: monitoring}") + CLICKHOUSE);

      commit("alerter", "in");
      assertAccepted(MONITORED);
      run(PLAIN);
      assertThat(isConflict(MONITORED)).as("enabled in a running pipeline").isTrue();
      MonitoringTopics.all().forEach(topic -> commit(SINK, topic));
      assertAccepted(MONITORED);
    }

    @Test
    void sinkCanReadMoreOfThePipelinesOwnTables() {
      MonitoringTopics.all().forEach(NewGroupRuleTest.this::fill);
      var sink = "}, {name: monitoring, type: monitoring, inputs: {topics: [clickhouse_alerts]}}]";
      run(PLAIN.replace("}]", sink) + CLICKHOUSE);

      assertAccepted(MONITORED);
    }
  }

  @Nested
  class Backfills {

    private static final long DAY = Duration.ofDays(1).toMillis();

    private void backfill(Duration age) {
      topics.put("in", new KafkaFacts.Topic(true, NOW.minus(age)));
      topics.put("out", new KafkaFacts.Topic(false, null));
      retentions.put("in", new TopicRetention("in", 30 * DAY, true));
      retentions.put("out", new TopicRetention("out", DAY, true));
    }

    @Test
    void oldInputWaitsUntilTheRetentionIsRaisedOrTheLossIsConfirmed() {
      backfill(Duration.ofDays(2));
      var refusal = refusalOf(CHAIN);
      assertThat(refusal).contains("set retention.ms=" + 30 * DAY + " on out");

      retentions.put("out", new TopicRetention("out", 30 * DAY, true));
      assertAccepted(CHAIN);
      backfill(Duration.ofDays(2));
      confirmAsPrinted(refusal, CHAIN);
    }

    @Test
    void recentInputOrAGroupWithOffsetsIsNoBackfill() {
      backfill(Duration.ofHours(2));
      assertAccepted(SINGLE);

      backfill(Duration.ofDays(2));
      commit(GROUP, "in");
      assertAccepted(SINGLE);
    }

    @Test
    void outputThatStampsRecordsOrHidesItsSettingsIsNotJudged() {
      backfill(Duration.ofDays(2));
      retentions.put("out", new TopicRetention("out", DAY, false));
      assertAccepted(SINGLE);

      retentions.remove("out");
      assertAccepted(SINGLE);
    }
  }
}
