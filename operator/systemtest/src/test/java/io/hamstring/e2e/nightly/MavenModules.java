package io.hamstring.e2e.nightly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The modules of the project, by their folders, as their POMs describe them. */
final class MavenModules {

  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final Pattern OWN_ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.+)<");
  private static final Pattern DEPENDENCY = Pattern.compile("(?m)^ {6}<artifactId>(.+)<");

  private final Path root;
  private final Map<String, String> modulesByArtifact = new HashMap<>();
  private final Map<String, List<String>> dependenciesByModule = new HashMap<>();

  MavenModules(Path root) throws IOException {
    this.root = root;
    for (var module : findAll(MODULE, Files.readString(root.resolve("pom.xml")))) {
      var pom = Files.readString(root.resolve(module).resolve("pom.xml"));
      modulesByArtifact.put(findAll(OWN_ARTIFACT, pom).get(0), module);
      dependenciesByModule.put(module, findAll(DEPENDENCY, pom));
    }
  }

  /** The modules that Maven builds for {@code -pl MODULE -am}. */
  Set<String> builtFor(String module) {
    var built = new HashSet<>(Set.of(module));
    dependenciesByModule.getOrDefault(module, List.of()).stream()
        .filter(modulesByArtifact::containsKey)
        .forEach(artifact -> built.addAll(builtFor(modulesByArtifact.get(artifact))));
    return built;
  }

  List<TestSource> testSources() throws IOException {
    var sources = new ArrayList<TestSource>();
    for (var module : dependenciesByModule.keySet()) {
      var folder = root.resolve(module).resolve("src/test/java");
      if (Files.notExists(folder)) {
        continue;
      }
      try (var files = Files.walk(folder)) {
        for (var file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          var name = folder.relativize(file).toString();
          sources.add(TestSource.of(module, name, Files.readString(file)));
        }
      }
    }
    return sources;
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
