package io.hamstring.operator.spec;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.settings.WorkerSettings;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that only one pipeline may use, as text: Deployments, consumer groups, and topics
 * between its own stages, including monitoring topics. Several pipelines may read or write the same
 * external topic.
 */
public final class ExclusiveResources {

  private static final String AT = " at ";
  private static final String GROUP = "consumer group ";
  private static final String TOPIC = "topic ";

  private ExclusiveResources() {}

  public static SortedSet<String> of(Pipeline pipeline) {
    var claims = new TreeSet<String>();
    var read = inputsOf(pipeline);
    for (var stage : pipeline.stages()) {
      claims.add("Deployment " + pipeline.namespace() + "/" + stage.objectName());
      claims.addAll(ofWorker(stage.settings(), read::contains));
    }
    return claims;
  }

  /**
   * The group and the topics of a worker, which may run with the settings of an earlier spec.
   *
   * @param isBetweenStages whether a stage of its pipeline reads this topic
   */
  public static Set<String> ofWorker(WorkerSettings worker, Predicate<String> isBetweenStages) {
    var claims = new HashSet<String>();
    for (var name : inKafka(worker.stage().group(), writtenBy(worker).filter(isBetweenStages))) {
      brokersOf(worker.kafka(), worker.namespace())
          .forEach(broker -> claims.add(name + AT + broker));
    }
    return claims;
  }

  /** The bootstrap servers, with one spelling for each Service. */
  public static Set<String> brokersOf(WorkerSettings.Kafka kafka, String namespace) {
    return Stream.of(kafka.bootstrapServers().strip().split("\\s*,\\s*"))
        .map(server -> inCluster(server, namespace))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The group of a stage and its output topics that other stages read, without an address. */
  public static Set<String> inKafka(Pipeline pipeline, PipelineStage stage) {
    return inKafka(
        stage.group(), stage.outputTopics().stream().filter(inputsOf(pipeline)::contains));
  }

  private static Set<String> inKafka(String group, Stream<String> topics) {
    return Stream.concat(Stream.of(GROUP + group), topics.map(ExclusiveResources::ofTopic))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Set<String> inputsOf(Pipeline pipeline) {
    return pipeline.stages().stream()
        .flatMap(stage -> stage.inputTopics().stream())
        .collect(Collectors.toSet());
  }

  /** The output topics of a worker and, if it writes monitoring rows, their topics. */
  public static Stream<String> writtenBy(WorkerSettings worker) {
    return Stream.concat(
        worker.stage().outputs().stream().map(WorkerSettings.Output::topic),
        Stream.ofNullable(worker.monitoringTopicPrefix())
            .flatMap(prefix -> MonitoringTopics.all().stream().map(prefix::concat)));
  }

  /** The name of a topic between stages, without an address. */
  public static String ofTopic(String topic) {
    return TOPIC + topic;
  }

  /** The groups and topics among the results of {@link #of}, without their addresses. */
  public static Set<String> withoutAddresses(Collection<String> names) {
    return names.stream()
        .filter(name -> name.contains(AT))
        .map(name -> name.substring(0, name.lastIndexOf(AT)))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** What a user must change if another pipeline has these names, as an instruction. */
  public static String remedy(Collection<String> names) {
    return names.stream()
        .map(ExclusiveResources::remedyFor)
        .distinct()
        .collect(Collectors.joining("; also "));
  }

  private static String remedyFor(String name) {
    if (name.startsWith(TOPIC) && MonitoringTopics.tableOf(name.split(" ")[1]).isPresent()) {
      return "set spec.kafka.topics.prefix";
    }
    if (name.startsWith(TOPIC)) {
      return "set spec.kafka.topics.prefix, or rename the stage that reads the topic (or the topic, if the spec names it)";
    }
    return name.startsWith(GROUP)
        ? "give the stage another group"
        : "rename one of the pipelines, or the stage";
  }

  /**
   * One name for all names of a Service: {@code kafka:9092}, {@code kafka.security.svc:9092} and
   * {@code kafka.security.svc.cluster.local:9092} are {@code kafka.security:9092} in the namespace
   * {@code security}.
   */
  private static String inCluster(String server, String namespace) {
    int colon = server.lastIndexOf(':');
    var host = server.substring(0, colon).toLowerCase(Locale.ROOT);
    return (HostNames.isShort(host)
            ? host + "." + namespace
            : host.replaceFirst("\\.svc(\\..*)?$|\\.$", ""))
        + server.substring(colon);
  }
}
