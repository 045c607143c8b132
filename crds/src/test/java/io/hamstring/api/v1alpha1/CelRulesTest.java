package io.hamstring.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the CEL rules of the CRD as the API server does. */
class CelRulesTest {

  private static final CelCompiler COMPILER =
      CelCompilerFactory.standardCelCompilerBuilder()
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addVar("self", SimpleType.DYN)
          .setResultType(SimpleType.BOOL)
          .build();
  private static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder().build();
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private static final String VIOLATIONS =
      """
      timeouts                          | {message: 30s, transaction: 30s}           | timeouts.message must be shorter than timeouts.transaction
      timeouts                          | {transactionApi: 5m, maxPollInterval: 299s} | timeouts.transactionApi must be shorter than timeouts.maxPollInterval
      timeouts/maxPollInterval          | 999ms                                      | use a whole number and a unit from 1s to 24h
      timeouts/session                  | 31m                                        | use a whole number and a unit from 1s to 30m
      timeouts/transaction              | 15m1ms                                     | use a whole number and a unit from 1s to 15m
      timeouts/transactionApi           | 99ms                                       | use a whole number and a unit from 100ms to 15m
      timeouts/shutdown                 | 1h1s                                       | use a whole number and a unit from 1s to 1h
      stages/trial/duration             | 9s                                         | use a whole number and a unit from 10s to 5m
      stages/onPoison/retryDelay        | 0s                                         | use a whole number and a unit from 1ms to 1h
      stages/onPoison/outageTolerance   | 25h                                        | use a whole number and a unit from 0s to 24h
      batch/timeout                     | 2h                                         | use a whole number and a unit from 0s to 1h
      batch/groupCommit/maxDelay        | 2m                                         | use a whole number and a unit from 0s to 1m
      batch/groupCommit/interval        | 2s                                         | use a whole number and a unit from 0s to 1s, for example 1s
      alerts/outputSilence              | 1s                                         | use a whole number and a unit from 10s to 24h
      monitoring/clickhouse/connectTimeout | 11m                                     | use a whole number and a unit from 100ms to 10m
      kafka/authentication              | {type: tls}                                | type tls needs certificateSecret
      kafka/authentication              | {type: plain, username: a}                 | types plain and scram need username
      kafka/authentication              | {type: oauthbearer, clientId: a}           | type oauthbearer needs either
      kafka/authentication              | {type: oauthbearer, tokenFile: /a, tokenEndpointUrl: 'http://a'} | type oauthbearer needs either
      kafka/authentication/passwordSecret | {name: a}                                | set name and key
      kafka/authentication/passwordSecret | {password: a}                            | set name and key
      kafka/tls/trustedCertificates     | {secretName: a}                            | set name and key
      kafka/admin/authentication        | {type: plain}                              | types plain and scram need username
      kafka                             | {authentication: {type: tls}}              | authentication of type tls needs kafka.tls
      kafka                             | {admin: {authentication: {type: tls}}}     | authentication of type tls needs kafka.tls
      stages/processor                  | {}                                         | set either className or container
      stages/processor                  | {className: A, container: {}}              | set either className or container
      stages/autoscaling                | {minReplicas: 2, maxReplicas: 1}           | minReplicas must not be greater than maxReplicas
      stages/onPoison                   | {deadLetterTopic: a, then: skip}           | remove deadLetterTopic or then: skip
      stages                            | {type: logserver, replicas: 1, autoscaling: {}} | set either replicas or autoscaling
      stages                            | {type: logserver, oldestFirst: true, parallelRecords: 2} | set either oldestFirst or parallelRecords
      stages                            | {type: custom, inputs: {topics: [a]}}      | type custom needs processor
      stages                            | {type: alerter}                            | set inputs.stages or inputs.topics
      stages                            | {type: alerter, inputs: {stages: [], topics: []}} | set inputs.stages or inputs.topics
      stages                            | {type: alerter, inputs: {topics: [a]}, onPoison: {deadLetterTopic: a}} | onPoison.deadLetterTopic must not be one of inputs.topics
      ''                                | {kafka: {}, stages: [{name: a, type: monitoring}]} | a stage of type monitoring needs
      stages[]                          | []                                         | add at least one stage
      timeouts/session                  | 1d                                         | use a whole number and a unit from 1s to 30m
      ''                                | {stages: [{name: a, inputs: {stages: [b]}}]} | inputs.stages must contain names
      ''                                | {kafka: {groupProtocol: classic}, stages: [{name: a, standby: 1}]} | standby workers need kafka.groupProtocol
      """;

  private static final String GOOD =
      """
      timeouts                          | {}
      timeouts                          | {message: 29s999ms, transaction: 30s, transactionApi: 15s, maxPollInterval: 5m}
      timeouts/maxPollInterval          | 1h30m
      kafka/authentication              | {type: tls, certificateAndKey: {}}
      kafka/authentication/passwordSecret | {name: a, key: b}
      kafka/authentication/passwordSecret | {secretName: a, password: b}
      kafka/tls/trustedCertificates     | {secretName: a, certificate: b}
      timeouts/commitRetry              | 0s
      batch/timeout                     | 50ms
      kafka/authentication              | {type: tls, certificateSecret: {}, keySecret: {}}
      kafka/authentication              | {type: scram-sha-512, username: a, passwordSecret: {}}
      kafka                             | {authentication: {type: plain}, admin: {}}
      kafka                             | {tls: {}, admin: {authentication: {type: tls}}}
      stages/processor                  | {className: A}
      stages/processor                  | {container: {}}
      stages/autoscaling                | {minReplicas: 1, maxReplicas: 1}
      stages/onPoison                   | {deadLetterTopic: a, then: stop}
      stages/onPoison                   | {then: skip}
      stages                            | {type: logserver}
      stages                            | {type: monitoring}
      ''                                | {kafka: {}, monitoring: {clickhouse: {}}, stages: [{name: a, type: monitoring}]}
      ''                                | {stages: [{name: a}, {name: b, inputs: {stages: [a]}}]}
      kafka/authentication              | {type: oauthbearer, tokenFile: /a}
      kafka/authentication              | {type: oauthbearer, tokenEndpointUrl: 'http://a', clientId: a, clientSecret: {}}
      stages                            | {type: alerter, inputs: {stages: [a]}, replicas: 2}
      stages                            | {type: custom, inputs: {topics: [a]}, processor: {className: A}, onPoison: {deadLetterTopic: b}}
      ''                                | {kafka: {groupProtocol: classic}, stages: [{name: a, standby: 0}, {name: b}]}
      ''                                | {kafka: {groupProtocol: consumer}, stages: [{name: a, standby: 2}]}
      """;

  private static final List<String> TEXTS =
      List.of(
          "", "x", "1d", "15", "s", "1s5", "-1s", "1.5h", "1h30m", "20s", "99999h", "9999999999h");

  private final JsonNode spec =
      CheckedInCrd.read().at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");

  CelRulesTest() throws IOException {}

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', textBlock = VIOLATIONS)
  void violatedRuleReportsItsMessage(String field, String value, String message)
      throws IOException {
    assertThat(violated(schema(field), value)).anyMatch(text -> text.startsWith(message));
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(delimiter = '|', textBlock = GOOD)
  void validObjectsViolateNoRule(String field, String value) throws IOException {
    assertThat(violated(schema(field), value)).isEmpty();
  }

  @Test
  void everyCelRuleCompilesAndIsInTheTable() throws CelValidationException {
    var messages = new TreeSet<String>();
    collect(spec, messages);

    var untried =
        messages.stream()
            .filter(message -> VIOLATIONS.lines().noneMatch(line -> shows(line, message)))
            .toList();

    assertThat(messages).hasSizeGreaterThan(12);
    assertThat(untried).isEmpty();
  }

  /**
   * A server checks the rules of the whole object when its status is written, also of one that was
   * stored before its schema became stricter. It accepts that such a rule is false, but not that it
   * fails.
   */
  @Test
  void rulesDoNotFailForObjectsThatViolateTheSchema() {
    evaluateOnAnything("spec", spec, new Random(1));
  }

  @Test
  void everyDurationOfThePatternHasLimits() throws IOException {
    var rule = schema("timeouts/session").at("/x-kubernetes-validations/0/rule").asText();
    var pattern = rule.split("'")[1];
    for (int units = 1; units < 16; units++) {
      var longest =
          ((units & 1) > 0 ? "99999h" : "")
              + ((units & 2) > 0 ? "99999m" : "")
              + ((units & 4) > 0 ? "999999s" : "")
              + ((units & 8) > 0 ? "999999999ms" : "");

      assertThat(longest).matches(pattern);
      assertThat(violated(schema("timeouts/session"), longest)).as(longest).hasSize(1);
    }
  }

  private static void evaluateOnAnything(String path, JsonNode schema, Random random) {
    for (var rule : schema.path("x-kubernetes-validations")) {
      var program = program(rule.get("rule").asText());
      for (int i = 0; i < 500; i++) {
        var self = anything(schema, random);
        assertThatCode(() -> program.eval(Map.of("self", self)))
            .as("%s %s: %s", path, self, rule.get("rule").asText())
            .doesNotThrowAnyException();
      }
    }
    for (var below : List.of("items", "additionalProperties")) {
      if (schema.path(below).isObject()) {
        evaluateOnAnything(path + "[]", schema.get(below), random);
      }
    }
    for (var field : schema.path("properties").properties()) {
      evaluateOnAnything(path + "." + field.getKey(), field.getValue(), random);
    }
  }

  /** A value of the right type in which anything may be missing, and every text may be wrong. */
  private static Object anything(JsonNode schema, Random random) {
    switch (schema.path("type").asText()) {
      case "string" -> {
        var texts = new ArrayList<>(TEXTS);
        schema.path("enum").forEach(choice -> texts.add(choice.asText()));
        return texts.get(random.nextInt(texts.size()));
      }
      case "integer" -> {
        return random.nextLong(5);
      }
      case "boolean" -> {
        return random.nextBoolean();
      }
      case "array" -> {
        return random
            .ints(random.nextInt(3))
            .mapToObj(i -> anything(schema.get("items"), random))
            .toList();
      }
      default -> {
        var fields = new LinkedHashMap<String, Object>();
        for (var field : schema.path("properties").properties()) {
          if (random.nextInt(3) > 0) {
            fields.put(field.getKey(), anything(field.getValue(), random));
          }
        }
        return fields;
      }
    }
  }

  private static boolean shows(String line, String message) {
    return message.startsWith(line.substring(line.lastIndexOf('|') + 1).trim());
  }

  private static void collect(JsonNode schema, Set<String> messages) throws CelValidationException {
    for (var rule : schema.path("x-kubernetes-validations")) {
      COMPILER.compile(rule.get("rule").asText()).getAst();
      assertThat(rule.path("message").asText()).isNotBlank();
      messages.add(rule.get("message").asText());
    }
    for (var below : List.of("items", "additionalProperties")) {
      if (schema.path(below).isObject()) {
        collect(schema.get(below), messages);
      }
    }
    for (var field : schema.path("properties").properties()) {
      collect(field.getValue(), messages);
    }
  }

  private List<String> violated(JsonNode schema, String yaml) throws IOException {
    var self = celValue(YAML.readTree(yaml));
    var messages = new ArrayList<String>();
    for (var rule : schema.path("x-kubernetes-validations")) {
      if (!holds(rule.get("rule").asText(), self)) {
        messages.add(rule.get("message").asText());
      }
    }
    return messages;
  }

  private static boolean holds(String rule, Object self) {
    try {
      return (boolean) program(rule).eval(Map.of("self", self));
    } catch (CelEvaluationException refused) {
      throw new AssertionError(rule + " does not run", refused);
    }
  }

  private static CelRuntime.Program program(String rule) {
    try {
      return RUNTIME.createProgram(COMPILER.compile(rule).getAst());
    } catch (CelValidationException | CelEvaluationException refused) {
      throw new AssertionError(rule + " does not compile", refused);
    }
  }

  private static Object celValue(JsonNode node) {
    if (node.isObject()) {
      var map = new LinkedHashMap<String, Object>();
      node.properties().forEach(field -> map.put(field.getKey(), celValue(field.getValue())));
      return map;
    }
    if (node.isArray()) {
      var list = new ArrayList<Object>();
      node.forEach(item -> list.add(celValue(item)));
      return list;
    }
    return node.isIntegralNumber()
        ? (Object) node.asLong()
        : node.isBoolean() ? (Object) node.asBoolean() : node.asText();
  }

  private JsonNode schema(String field) {
    var at = spec;
    for (var name : field.isEmpty() ? List.<String>of() : List.of(field.split("/"))) {
      at = at.at("/properties/" + name.replace("[]", ""));
      at = at.has("items") && !name.endsWith("[]") ? at.get("items") : at;
    }
    return at;
  }
}
