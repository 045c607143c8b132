package io.hamstring.cli.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The entries of the Secrets and ConfigMaps in a pipeline's namespace. Not thread-safe. */
public final class ConfigEntries {

  private final Map<Source, Map<String, byte[]>> bySource = new TreeMap<>();

  /** Reads valid objects. As with kubectl, a later object replaces one of the same name. */
  public static ConfigEntries of(List<ConfigObject> objects, String namespace) {
    var entries = new ConfigEntries();
    objects.stream()
        .filter(object -> object.isIn(namespace))
        .forEach(object -> entries.bySource.put(object.source(), object.entries()));
    return entries;
  }

  /** Sets one key of a Secret or ConfigMap, and keeps its other keys. */
  public void put(Source source, String key, String value) {
    bySource.computeIfAbsent(source, _ -> new TreeMap<>()).put(key, value.getBytes(UTF_8));
  }

  public Optional<String> text(Source source, String key) {
    return Optional.ofNullable(bySource.getOrDefault(source, Map.of()).get(key))
        .map(bytes -> new String(bytes, UTF_8));
  }

  public Map<Source, Map<String, byte[]>> bySource() {
    return Collections.unmodifiableMap(bySource);
  }
}
