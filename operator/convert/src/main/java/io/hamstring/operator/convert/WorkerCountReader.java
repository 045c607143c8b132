package io.hamstring.operator.convert;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads how many workers HAMSTRING starts for an instance in one container: processes times
 * threads.
 */
record WorkerCountReader(ConfigNode scaling) {

  /** Each setting comes from the instance, else from its module, else from the defaults. */
  int of(String module, String instance) {
    var ofModule = scaling.at("modules", module);
    var sections = List.of(ofModule.at("instances", instance), ofModule, scaling.at("defaults"));
    var processes = number(sections, "processes");
    var threads = number(sections, "threads_per_process").or(() -> number(sections, "threads"));
    var workers = number(sections, "max_workers").or(() -> number(sections, "workers"));
    var executor =
        sections.stream()
            .flatMap(section -> section.at("executor").text().stream())
            .findFirst()
            .map(name -> name.toLowerCase(Locale.ROOT))
            .orElse(processes.isEmpty() ? "thread" : threads.isEmpty() ? "process" : "hybrid");
    if (executor.startsWith("thread")) {
      return threads.or(() -> workers).orElse(1);
    }
    boolean hybrid = executor.equals("hybrid") || executor.equals("mixed");
    return hybrid
        ? processes.orElse(1) * threads.or(() -> workers).orElse(1)
        : processes.or(() -> workers).orElse(1) * threads.orElse(1);
  }

  private static Optional<Integer> number(List<ConfigNode> sections, String key) {
    return sections.stream()
        .map(section -> section.at(key).number())
        .flatMap(Optional::stream)
        .findFirst();
  }
}
