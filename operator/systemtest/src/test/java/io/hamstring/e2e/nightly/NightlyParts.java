package io.hamstring.e2e.nightly;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Which tests the parts of {@code .ci/nightly} select, as the script's calls say. */
final class NightlyParts {

  private static final Set<String> DURATION_TAGS = Set.of("slow", "nightly");

  /** A branch of a {@code case}, with its labels and its commands. */
  private static final Pattern BRANCH = Pattern.compile("(?ms)^ {4}([a-z][a-z |-]*)\\)(.*?);;");

  private static final Pattern TAGGED_TESTS = Pattern.compile("tagged_tests \\S+ \\S+ ([\\w/,-]+)");
  private static final Pattern OPERATOR_PACKAGES =
      Pattern.compile("io/hamstring/(operator|cli|e2e)/.*");

  private final Map<String, Set<String>> modulesByTag = new HashMap<>();
  private final MavenModules modules;

  NightlyParts(String script, MavenModules modules) {
    this.modules = modules;
    for (var branch : BRANCH.matcher(script).results().toList()) {
      var call = TAGGED_TESTS.matcher(branch.group(2));
      if (call.find()) {
        var built = new HashSet<String>();
        List.of(call.group(1).split(",")).forEach(each -> built.addAll(modules.builtFor(each)));
        List.of(branch.group(1).split(" *\\| *")).forEach(tag -> modulesByTag.put(tag, built));
      }
    }
  }

  /** The tags by which a part selects its tests, and that none of these files has. */
  List<String> unusedTags(List<TestSource> sources) {
    return modulesByTag.keySet().stream()
        .filter(tag -> sources.stream().noneMatch(source -> source.tags().contains(tag)))
        .toList();
  }

  /** Whether the file has a tag that asks for a nightly run, and no part answers it. */
  boolean leavesOut(TestSource source) {
    var partTags = source.tags().stream().filter(tag -> !DURATION_TAGS.contains(tag)).toList();
    if (partTags.isEmpty() && !source.tags().contains("nightly")) {
      return false;
    }
    if (!source.file().endsWith("Test.java")) {
      return true;
    }
    return partTags.isEmpty()
        ? !runsWithoutPartTag(source)
        : !partTags.stream().allMatch(tag -> builds(tag, source.module()));
  }

  private boolean builds(String tag, String module) {
    return modulesByTag.getOrDefault(tag, Set.of()).contains(module);
  }

  /** The parts {@code tests}, {@code operator-tests} and {@code spring-boot} select by place. */
  private boolean runsWithoutPartTag(TestSource source) {
    return modules.builtFor("worker-image/worker").contains(source.module())
        || modules.builtFor("operator/systemtest").contains(source.module())
            && OPERATOR_PACKAGES.matcher(source.file()).matches()
        || source.file().startsWith("io/hamstring/spring/");
  }
}
