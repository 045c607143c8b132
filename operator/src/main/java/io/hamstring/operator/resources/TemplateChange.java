package io.hamstring.operator.resources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Describes what a rollout changes. Setting values are omitted because they may be secret. */
final class TemplateChange {

  private static final int MAX_NAMES = 5;

  private TemplateChange() {}

  /**
   * A pod, or the template of one.
   *
   * @param config the text of the worker's configuration; empty if it is unknown
   */
  record Version(Map<String, String> annotations, PodSpec pod, String config) {}

  /**
   * Lists the changes, for example {@code the command of container worker, the setting
   * stage.config.keyBy}.
   */
  static String between(Version old, Version current) {
    var changes = new ArrayList<String>();
    containersOf(current.pod())
        .forEach(
            container ->
                containersOf(old.pod())
                    .filter(before -> before.getName().equals(container.getName()))
                    .forEach(before -> addChanges(before, container, changes)));
    if (!old.config().isEmpty() && !current.config().isEmpty()) {
      try {
        addSettings(
            "",
            Mappers.YAML.readTree(old.config()),
            Mappers.YAML.readTree(current.config()),
            changes);
      } catch (JsonProcessingException notOurs) {
        changes.add("the configuration");
      }
    }
    if (!Objects.equals(
        old.annotations().get(ReservedPodNames.SECRETS_HASH),
        current.annotations().get(ReservedPodNames.SECRETS_HASH))) {
      changes.add("the values from Secrets");
    }
    if (changes.isEmpty()) {
      return "the pod template";
    }
    return changes.size() <= MAX_NAMES
        ? String.join(", ", changes)
        : String.join(", ", changes.subList(0, MAX_NAMES)) + " and more";
  }

  private static Stream<Container> containersOf(PodSpec pod) {
    return Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream());
  }

  private static void addChanges(Container old, Container current, List<String> changes) {
    var of = " of container " + current.getName();
    if (!Objects.equals(old.getImage(), current.getImage())) {
      changes.add("the image" + of + " to " + current.getImage());
    }
    if (!old.getCommand().equals(current.getCommand())
        || !old.getArgs().equals(current.getArgs())) {
      changes.add("the command" + of);
    }
    // Admission webhooks add environment variables to pods, so only the template's variables are
    // compared.
    current.getEnv().stream()
        .filter(variable -> variable.getValueFrom() == null && !old.getEnv().contains(variable))
        .forEach(variable -> changes.add("the variable " + variable.getName() + of));
  }

  private static void addSettings(
      String path, JsonNode old, JsonNode current, List<String> changes) {
    if (old.equals(current)) {
      return;
    }
    if (!old.isObject() && !current.isObject()) {
      changes.add("the setting " + path.replaceFirst("^pipeline\\.", ""));
      return;
    }
    var names = new TreeSet<String>();
    old.fieldNames().forEachRemaining(names::add);
    current.fieldNames().forEachRemaining(names::add);
    for (var name : names) {
      addSettings(
          path.isEmpty() ? name : path + "." + name, old.path(name), current.path(name), changes);
    }
  }
}
