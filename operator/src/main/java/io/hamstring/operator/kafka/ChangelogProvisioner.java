package io.hamstring.operator.kafka;

import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Gives each stage with a state store one changelog per input topic, with as many partitions as
 * that topic has. Used for one poll.
 */
public final class ChangelogProvisioner {

  /**
   * The settings that a changelog inherits from its input topic, because state must be as durable
   * as the outputs that are committed with it.
   */
  private static final Set<String> INHERITED =
      Set.of("min.insync.replicas", "unclean.leader.election.enable");

  private record Changelog(String name, String input, PipelinePollConfig pipeline) {

    /**
     * The changelog's input topic; empty if the pipeline does not let the operator create topics.
     */
    Stream<RequiredTopic> managedInput() {
      return pipeline.managedTopics().stream().filter(topic -> topic.name().equals(input));
    }
  }

  private final Map<StageKey, List<Changelog>> byStage = new HashMap<>();

  public ChangelogProvisioner(Collection<PipelinePollConfig> pipelines, TelemetryStore store) {
    for (var pipeline : pipelines) {
      for (var stage : pipeline.stages()) {
        if (stage.stateful() || reportsState(store, stage.key())) {
          byStage.put(
              stage.key(),
              stage.inputs().stream()
                  .map(
                      input ->
                          new Changelog(
                              ChangelogTopics.name(stage.group(), input), input, pipeline))
                  .toList());
        }
      }
    }
  }

  private static boolean reportsState(TelemetryStore store, StageKey stage) {
    return store.of(stage).stream()
        .flatMap(window -> window.latest().reports())
        .anyMatch(report -> report.diagnostics().state() != null);
  }

  public Stream<String> names() {
    return byStage.values().stream().flatMap(List::stream).map(Changelog::name);
  }

  /**
   * Creates the changelogs and adds missing partitions, for the pipelines that let the operator
   * create topics.
   */
  public void provision(
      TopicProvisioner provisioner,
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures,
      int brokers) {
    var before = new HashMap<>(failures);
    var attempts = ChangelogSettings.attempts();
    provisioner.provision(
        required(described, failures, attempts.getFirst()).toList(), described, failures, brokers);
    for (var settings : attempts.subList(1, attempts.size())) {
      var rejected =
          required(described, failures, settings)
              .filter(topic -> isRejectedCreation(failures.get(topic.name())))
              .toList();
      if (rejected.isEmpty()) {
        return;
      }
      rejected.forEach(topic -> failures.put(topic.name(), before.get(topic.name())));
      provisioner.provision(rejected, described, failures, brokers);
      rejected.stream()
          .filter(topic -> !failures.containsKey(topic.name()))
          .map(
              topic ->
                  new TopicWarning(topic, "ChangelogSettingsRefused", settings.describeFallback()))
          .forEach(provisioner.warnings());
    }
  }

  /**
   * Checks the settings of the existing changelogs, and corrects those that the operator manages.
   */
  public CompletableFuture<Void> checkSettings(
      ChangelogSettingsCheck check, Admin admin, Set<String> existingTopics, Instant now) {
    var managed =
        byStage.values().stream()
            .flatMap(List::stream)
            .filter(changelog -> changelog.managedInput().findAny().isPresent())
            .map(Changelog::name)
            .collect(Collectors.toSet());
    return check.refresh(
        admin, names().filter(existingTopics::contains).collect(Collectors.toSet()), managed, now);
  }

  private static boolean isRejectedCreation(TopicFailure failure) {
    return failure != null && failure.operation() == Operation.CREATE && !failure.isNotAuthorized();
  }

  /**
   * The changelogs to provision. If an input topic is in neither {@code described} nor {@code
   * failures}, it was created in this poll, so its partition count comes from the spec.
   */
  private Stream<RequiredTopic> required(
      Map<String, TopicDescription> described,
      Map<String, TopicFailure> failures,
      ChangelogSettings settings) {
    var required = Stream.<RequiredTopic>builder();
    for (var changelog : byStage.values().stream().flatMap(List::stream).toList()) {
      var existing = described.get(changelog.input());
      changelog
          .managedInput()
          .filter(input -> existing != null || !failures.containsKey(input.name()))
          .map(
              input ->
                  new RequiredTopic(
                      changelog.name(),
                      existing == null ? input.partitions() : existing.partitions().size(),
                      input.replicationFactor(),
                      withInherited(settings.values(), input),
                      RequiredTopic.Growth.ALLOWED,
                      List.of(),
                      input.pipelineInputs(),
                      /* holdsDeadLetters= */ false,
                      /* hasFieldTimestamps= */ false))
          .forEach(required);
    }
    return required.build();
  }

  private static Map<String, String> withInherited(
      Map<String, String> config, RequiredTopic input) {
    var all = new HashMap<>(input.config());
    all.keySet().retainAll(INHERITED);
    all.putAll(config);
    return all;
  }

  /** The names of the changelogs of a stage; none if it has no state store. */
  public List<String> namesOf(StageKey stage) {
    return byStage.getOrDefault(stage, List.of()).stream().map(Changelog::name).toList();
  }

  public StageChangelogs problemsOf(
      StageKey stage, Map<String, TopicFailure> failures, ChangelogSettingsCheck check) {
    var names = namesOf(stage);
    return new StageChangelogs(
        names.stream()
            .filter(failures::containsKey)
            .map(name -> explain(name, failures.get(name)))
            .toList(),
        names.stream().filter(check::isNotOnlyCompacted).toList(),
        names.stream().flatMap(name -> check.problemOf(name).stream()).toList());
  }

  private static String explain(String topic, TopicFailure failure) {
    if (failure.isNotAuthorized()) {
      return "grant the operator Describe, Create and Alter on topic " + topic;
    }
    return AdminErrorClassifier.isMissingTopic(failure.cause())
        ? "the operator creates topic " + topic + " only with spec.kafka.topics.create"
        : "the operator cannot prepare topic "
            + topic
            + ": "
            + AdminErrorClassifier.messageOf(failure.cause());
  }
}
