package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExclusiveResourcesTest {

  private static SortedSet<String> claims(String name, String spec) {
    return claims("security", name, spec);
  }

  private static SortedSet<String> claims(String namespace, String name, String spec) {
    return ExclusiveResources.of(
        SpecResolver.resolve(
                TestSpecs.tree(spec), new PipelineIdentity(namespace, name, "uid-" + name))
            .pipeline()
            .orElseThrow());
  }

  private static String chain(String brokers, String first, String second, String group) {
    return """
        kafka: {bootstrapServers: '%s'}
        stages:
          - {name: %s, type: prefilter, inputs: {topics: [logs]}, outputs: {topics: [shared]}}
          - {name: %s, type: inspector, inputs: {stages: [%s]}%s}
        """
        .formatted(brokers, first, second, first, group.isEmpty() ? "" : ", group: " + group);
  }

  private static SortedSet<String> common(SortedSet<String> one, SortedSet<String> other) {
    one.retainAll(other);
    return one;
  }

  @Test
  void sharedExternalTopicsAreNoConflict() {
    assertThat(
            common(
                claims("a", chain("k:1", "f", "i", "")), claims("b", chain("k:1", "g", "j", ""))))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a   | b-c | a-b | c   | Deployment security/a-b-c
          a   | b   | c   | d   |
          """)
  void differentSpellingsOfTheSameClusterConflict(
      String one, String stage, String other, String otherStage, String clash) {
    var found =
        common(
            claims(one, chain("k:1", stage, "last", "")),
            claims(other, chain("l:1", otherStage, "end", "")));

    assertThat(found).isEqualTo(clash == null ? Set.of() : Set.of(clash));
  }

  @Test
  void equalGroupsConflictOnlyOnTheSameBrokers() {
    var here = claims("a", chain("k:1, k:2", "f", "i", "mine"));
    assertThat(common(here, claims("b", chain("k:2", "g", "j", "mine"))))
        .containsExactly("consumer group mine at k.security:2");
    assertThat(common(here, claims("b", chain("elsewhere:1", "g", "j", "mine")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kafka:1, kafka:1, false",
    "kafka-0.kafka:1, kafka-0.kafka:1, false",
    "kafka:1, kafka.security:1, true",
    "kafka:1, kafka.security.svc:1, true",
    "kafka:1, kafka.security.svc.cluster.local:1, true",
    "kafka.example.com:1, kafka.example.com:1, true",
    "kafka.example.com:1, Kafka.Example.com.:1, true",
    "localhost:1, localhost:1, true"
  })
  void clustersAreEqualIfTheirHostNamesMeanTheSameHosts(
      String here, String there, boolean areSame) {
    var common =
        common(
            claims("security", "a", chain(here, "f", "i", "mine")),
            claims("another", "b", chain(there, "g", "j", "mine")));

    assertThat(!common.isEmpty()).isEqualTo(areSame);
  }

  @Test
  void topicBetweenTwoStagesIsExclusive() {
    assertThat(
            common(
                claims("a", chain("k:1", "f", "same", "")),
                claims("b", chain("k:1", "g", "same", ""))))
        .singleElement()
        .asString()
        .startsWith("topic ")
        .contains("same at k.security:1");
  }

  @Test
  void stageCannotNameTheDefaultGroupOfAnotherStage() {
    assertThat(TestSpecs.with("/stages/0/group", "hamstring_security_dns_alert").problems())
        .singleElement()
        .asString()
        .contains("spec.stages[0].group", "the same as in stage 'alert'");
  }
}
