package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.TopicProblem;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Symptoms of the connection to Kafka, its permissions, settings and topics. */
final class KafkaRules {

  private KafkaRules() {}

  static ObservedCondition kafkaUnreachable(StageEvidence evidence) {
    var reports = evidence.freshReports();
    var cluster = evidence.latest().cluster();
    boolean isDown = cluster.state() == ClusterConnectivity.State.UNREACHABLE;
    var cutOff =
        reports.stream()
            .filter(report -> !evidence.isRefusedByKafka(report))
            .flatMap(report -> WriteFailures.of(report, isDown).stream())
            .toList();
    if (!cutOff.isEmpty()) {
      var first = cutOff.get(0);
      var longest = cutOff.stream().map(WriteFailures::lasted).max(Comparator.naturalOrder());
      return evidence
          .alert(
              ProblemReason.WORKERS_DISCONNECTED,
              cutOff.size(),
              Remedies.forLogin(first.code())
                  .map(KafkaRules::cannotLogIn)
                  .orElse(
                      "stage %s: %s cannot reach Kafka: %s; check the brokers, DNS, and the network"
                          + " policies between the pods and the brokers"),
              StageEvidence.listed(cutOff.stream().map(WriteFailures::pod).toList()),
              first.detail())
          .stoppingStage(cutOff.size() >= reports.size())
          .since(evidence.now().minus(longest.orElseThrow()));
    }
    if (isDown) {
      return ObservedCondition.alert(
          ProblemReason.OPERATOR_DISCONNECTED,
          1,
          operatorCannotLogIn(cluster)
              .orElse(
                  Message.of(
                      "the operator cannot reach Kafka: %s; check that the brokers at spec.kafka.bootstrapServers are running, and"
                          + " that the operator can reach them",
                      cluster.detail())));
    }
    var healthy = evidence.healthyIfAllReported(SymptomType.KAFKA_UNREACHABLE);
    var condition =
        reports.stream().anyMatch(evidence::isRefusedByKafka)
            ? healthy
            : evidence.untilNextCommit(
                healthy, ProblemCode.TRANSPORT_LOST, ProblemCode.COMMIT_IN_DOUBT);
    return cluster.isReachable()
        ? unavailablePartitions(evidence)
            .or(() -> fetchesTimeOut(evidence))
            .orElseGet(
                () ->
                    condition.withEndedReasons(
                        ProblemReason.OPERATOR_DISCONNECTED, ProblemReason.PARTITIONS_UNAVAILABLE))
        : condition;
  }

  /** The format of a message, with places for the stage, the pods and their error. */
  private static String cannotLogIn(String remedy) {
    return "stage %s: %s cannot log in to Kafka: %s; " + remedy.replace("%", "%%");
  }

  private static Optional<Message> operatorCannotLogIn(ClusterConnectivity cluster) {
    return Remedies.forOperatorLogin(cluster.code())
        .map(
            remedy ->
                Message.of(
                    "the operator cannot log in to Kafka: %s; %s", cluster.detail(), remedy));
  }

  private static Optional<ObservedCondition> fetchesTimeOut(StageEvidence evidence) {
    return evidence.alertOf(
        ProblemCode.FETCHES_TIME_OUT,
        "stage %s: records are not reaching %s: %s; check the broker, and whether the network"
            + " drops large packets (MTU)");
  }

  /** Other brokers answer, so the lag would only be unknown. */
  private static Optional<ObservedCondition> unavailablePartitions(StageEvidence evidence) {
    return alertOfPartitions(
            evidence,
            MaybeUnknownLong::isUnverified,
            "stage %s: the offsets of %s are unknown, because the responding broker may be cut off from"
                + " the controller, and no other broker has verified them; check that all brokers are"
                + " running, and that the operator can reach each of them")
        .or(
            () ->
                alertOfPartitions(
                    evidence,
                    MaybeUnknownLong::isUnanswered,
                    "stage %s: the leader of %s, or the coordinator of the stage's group, is not"
                        + " responding; start the missing brokers, and check that the operator can"
                        + " reach each of them"));
  }

  private static Optional<ObservedCondition> alertOfPartitions(
      StageEvidence evidence, Predicate<MaybeUnknownLong> isUnavailable, String message) {
    var unavailable =
        evidence.latest().partitions().entrySet().stream()
            .filter(
                partition ->
                    Stream.of(partition.getValue().lastStable(), partition.getValue().committed())
                        .anyMatch(isUnavailable))
            .map(Map.Entry::getKey)
            .toList();
    return unavailable.isEmpty()
        ? Optional.empty()
        : Optional.of(
            evidence.alert(
                ProblemReason.PARTITIONS_UNAVAILABLE,
                unavailable.size(),
                message,
                StageEvidence.listed(unavailable)));
  }

  static ObservedCondition notAuthorized(StageEvidence evidence) {
    var unauthorized = evidence.problems(ProblemCode.NOT_AUTHORIZED);
    if (!unauthorized.isEmpty()) {
      return evidence
          .alertOf(
              unauthorized,
              Remedies.forLogin(unauthorized.get(0).code())
                  .map(KafkaRules::cannotLogIn)
                  .orElse(
                      "stage %s: Kafka denied access to %s: %s; grant the permission, or correct"
                          + " spec.kafka.authentication if authentication fails. The workers do not"
                          + " need a restart"))
          .orElseThrow();
    }
    var latest = evidence.latest();
    if (latest.cluster().state() == ClusterConnectivity.State.NOT_AUTHORIZED) {
      return ObservedCondition.alert(
          ProblemReason.OPERATOR_NOT_AUTHORIZED,
          1,
          operatorCannotLogIn(latest.cluster())
              .orElse(
                  Message.of(
                      "Kafka denied access to the operator: %s; %s",
                      latest.cluster().detail(),
                      latest.cluster().code() == ProblemCode.NOT_AUTHORIZED
                          ? "grant the permission to the operator's Kafka user"
                          : "correct its credentials in spec.kafka")));
    }
    var missing = latest.missingPermissions();
    if (!missing.isEmpty()) {
      return evidence.alert(
          ProblemReason.OPERATOR_NOT_AUTHORIZED,
          missing.size(),
          "stage %s: the operator needs %s in Kafka, or some conditions stay Unknown;"
              + " grant this to the operator's Kafka user. The workers continue",
          StageEvidence.listed(missing));
    }
    var missingForFencing = latest.fencing().missingPermissions();
    if (!missingForFencing.isEmpty()) {
      return evidence.alert(
          ProblemReason.FENCING_NOT_AUTHORIZED,
          missingForFencing.size(),
          "stage %s: to fence dead workers, the operator needs %s in Kafka. Without"
              + " it, partitions of dead workers wait for the session timeout, and consumers"
              + " wait for the transaction timeout; grant this to the operator's Kafka user",
          StageEvidence.listed(missingForFencing));
    }
    return evidence
        .unknownIfUnreachable()
        .orElseGet(
            () ->
                evidence
                    .untilNextCommit(
                        evidence.healthyIfAllReported(SymptomType.NOT_AUTHORIZED),
                        ProblemCode.NOT_AUTHORIZED)
                    .withEndedReasons(
                        ProblemReason.OPERATOR_NOT_AUTHORIZED,
                        ProblemReason.FENCING_NOT_AUTHORIZED));
  }

  static ObservedCondition writesDelayed(StageEvidence evidence) {
    return evidence
        .alertOf(
            ProblemCode.TOO_FEW_IN_SYNC_REPLICAS,
            "stage %s: %s cannot write: %s; start the missing brokers. If all are running,"
                + " compare the topic's min.insync.replicas with its replication factor")
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.THROTTLED,
                    "stage %s: a quota is throttling writes from %s: %s; if the lag grows,"
                        + " increase producer_byte_rate of the workers' Kafka user"))
        .orElseGet(() -> evidence.healthyIfAllReported(SymptomType.WRITES_DELAYED));
  }

  static ObservedCondition misconfigured(StageEvidence evidence) {
    var cluster = evidence.latest().cluster();
    var rejected = rejectedSettings(evidence);
    return switch (cluster.state()) {
      case EXPECTS_TLS ->
          ObservedCondition.alert(
                  ProblemReason.LISTENER_EXPECTS_TLS,
                  1,
                  Message.of(
                      "spec.kafka.bootstrapServers: %s; set spec.kafka.tls for this listener",
                      cluster.detail()))
              .stoppingStage(rejected.stopsStage());
      case NOT_KAFKA ->
          ObservedCondition.alert(
                  ProblemReason.NOT_A_KAFKA_LISTENER,
                  1,
                  Message.of(
                      "spec.kafka.bootstrapServers: %s; correct the host and the port",
                      cluster.detail()))
              .stoppingStage(rejected.stopsStage());
      default -> rejected;
    };
  }

  private static ObservedCondition rejectedSettings(StageEvidence evidence) {
    var misconfigured =
        evidence.problems(ProblemCode.MISCONFIGURED, ProblemCode.ASSIGNOR_REFUSED).stream()
            .filter(problem -> evidence.symptomOf(problem) == SymptomType.MISCONFIGURED)
            // At first, a worker whose assignor is refused offers others.
            .filter(
                problem ->
                    !problem.is(ProblemCode.ASSIGNOR_REFUSED)
                        || problem.worker().recovery().attempt() > 2)
            .toList();
    if (!misconfigured.isEmpty()) {
      return evidence
          .alertOf(misconfigured, "stage %s: %s cannot use its settings: %s; correct the spec")
          .orElseThrow();
    }
    var latest = evidence.latest();
    if (latest.cluster().state() == ClusterConnectivity.State.MISCONFIGURED) {
      return ObservedCondition.alert(
          ProblemReason.CLIENT_SETTINGS_REJECTED,
          1,
          Message.of(
              "the operator's Kafka client rejects its settings: %s; correct spec.kafka",
              latest.cluster().detail()));
    }
    if (latest.cluster().state() == ClusterConnectivity.State.INCOMPATIBLE) {
      return ObservedCondition.alert(
          ProblemReason.BROKERS_INCOMPATIBLE, 1, Message.plain(latest.cluster().detail()));
    }
    var rejected = topicWith(latest, TopicProblem.Kind.NOT_CREATED);
    if (rejected.isPresent()) {
      return evidence.alert(
          ProblemReason.TOPIC_REJECTED,
          1,
          "stage %s: Kafka rejects the creation of topic %s; correct spec.kafka.topics",
          rejected.get());
    }
    rejected = topicWith(latest, TopicProblem.Kind.PARTITIONS_NOT_ADDED);
    if (rejected.isPresent()) {
      return evidence.alert(
          ProblemReason.PARTITIONS_REJECTED,
          1,
          "stage %s: Kafka rejects more partitions for topic %s; lower"
              + " spec.kafka.topics.partitions",
          rejected.get());
    }
    for (var problem : latest.topicProblems().values()) {
      if (problem.kind() == TopicProblem.Kind.UNFIT_FOR_SORTING) {
        return evidence.alert(
            ProblemReason.TOPIC_UNFIT_FOR_SORTING, 1, "stage %s: %s", problem.detail());
      }
    }
    var condition =
        evidence.untilNextCommit(
            evidence.healthyIfReachableAndAllReported(SymptomType.MISCONFIGURED),
            ProblemCode.MISCONFIGURED);
    if (evidence.seesAllTopics()) {
      return condition.withEndedReasons(
          ProblemReason.CLIENT_SETTINGS_REJECTED,
          ProblemReason.LISTENER_EXPECTS_TLS,
          ProblemReason.NOT_A_KAFKA_LISTENER,
          ProblemReason.BROKERS_INCOMPATIBLE,
          ProblemReason.TOPIC_REJECTED,
          ProblemReason.TOPIC_UNFIT_FOR_SORTING,
          ProblemReason.PARTITIONS_REJECTED);
    }
    return latest.cluster().isReachable()
        ? condition.withEndedReasons(
            ProblemReason.CLIENT_SETTINGS_REJECTED,
            ProblemReason.LISTENER_EXPECTS_TLS,
            ProblemReason.NOT_A_KAFKA_LISTENER,
            ProblemReason.BROKERS_INCOMPATIBLE)
        : condition;
  }

  /** The first topic with such a problem, and the error message. */
  private static Optional<String> topicWith(StageObservation latest, TopicProblem.Kind kind) {
    return latest.topicProblems().entrySet().stream()
        .filter(topic -> topic.getValue().kind() == kind)
        .map(topic -> topic.getKey() + ": " + topic.getValue().detail())
        .findFirst();
  }

  static ObservedCondition topicMissing(StageEvidence evidence) {
    var missing =
        evidence.latest().topicProblems().entrySet().stream()
            .filter(entry -> entry.getValue().kind() == TopicProblem.Kind.MISSING)
            .map(Map.Entry::getKey)
            .toList();
    if (!missing.isEmpty()) {
      return evidence.alert(
          ProblemReason.TOPIC_DOES_NOT_EXIST,
          missing.size(),
          "stage %s: %s does not exist, or the operator is not allowed to see it; if its name"
              + " is correct, create it or set spec.kafka.topics.create to true. If it exists,"
              + " grant Describe. The workers then continue without a restart",
          StageEvidence.listed(missing));
    }
    var waiting =
        evidence.problems(ProblemCode.TOPIC_MISSING).stream()
            .filter(problem -> !evidence.window().topicCreation().outdates(problem.worker()))
            .toList();
    if (!waiting.isEmpty()) {
      return evidence
          .alertOf(
              waiting,
              "stage %s: %s is waiting for a topic: %s; create it. If it exists, grant the"
                  + " workers Describe. They then continue without a restart")
          .orElseThrow();
    }
    var condition =
        evidence.untilNextCommit(
            evidence.healthyIfReachableAndAllReported(SymptomType.TOPIC_MISSING),
            ProblemCode.TOPIC_MISSING);
    return evidence.seesAllTopics()
        ? condition.withEndedReasons(ProblemReason.TOPIC_DOES_NOT_EXIST)
        : condition;
  }
}
