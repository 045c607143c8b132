package io.hamstring.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.cli.apiserver.ResourceValidator;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.spec.ExclusiveResources;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.SecretContent;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import io.hamstring.operator.spec.SecretResolver;
import io.hamstring.operator.spec.SpecField;
import io.hamstring.operator.spec.SpecProblem;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.yaml.YamlDocument;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Checks pipelines as the API server and the operator will, except for what only a cluster knows,
 * such as which Secrets exist. It compares each pipeline with those that it checked before.
 */
public final class PipelineChecker {

  public static final String KIND = "HamstringPipeline";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ResourceValidator crd;
  private final UnaryOperator<SpecResolution> policy;

  /**
   * The owning pipeline of each consumer group, topic or Deployment that pipelines must not share.
   */
  private final Map<String, String> owners = new HashMap<>();

  /** What is wrong with a pipeline. Each text begins with the file and the line. */
  public record Findings(List<String> problems, List<String> warnings) {}

  /**
   * Creates a checker whose {@code policy} applies the restrictions from the operator's Helm
   * values, if known.
   */
  public PipelineChecker(UnaryOperator<SpecResolution> policy) throws IOException {
    try (var definition = openCrd()) {
      crd = new ResourceValidator(definition);
    }
    this.policy = policy;
  }

  /** The CRD of this release, in YAML. */
  public static InputStream openCrd() {
    return HamstringPipeline.class.getResourceAsStream(
        "/io/hamstring/api/hamstringpipelines.hamstring.io-v1.yml");
  }

  /**
   * Checks a document of the kind HamstringPipeline.
   *
   * @param objects valid Secrets and ConfigMaps; if the pipeline refers to one of them, that must
   *     have the key
   */
  public Findings check(String file, YamlDocument document, List<ConfigObject> objects) {
    var problems = crd.problems((ObjectNode) document.content());
    var warnings = List.<SpecProblem>of();
    // Also run the operator's checks if only the CRD's spec-level rules failed, because those rules
    // do not identify a field.
    if (problems.stream().allMatch(problem -> problem.field().equals(SpecField.at("spec")))
        && document.content().path("spec").isObject()) {
      var resolution = resolve(document.content());
      warnings = new ArrayList<>(resolution.specWarnings());
      warnings.addAll(stagesNamedAsTopics(document.content().at("/spec/stages")));
      warnings.addAll(PodValues.warnings(document.content().path("spec")));
      if (!resolution.specProblems().isEmpty()) {
        problems = resolution.specProblems();
      } else if (problems.isEmpty()) {
        problems = new ArrayList<>(claimNames(resolution.pipeline().orElseThrow()));
        problems.addAll(referenceProblems(resolution, objects));
        problems.addAll(PodValues.problems(document.content().path("spec")));
        warnings.addAll(ContainerResources.warnings(document.content().path("spec")));
      }
    }
    return new Findings(
        locate(problems, file, document, ""),
        Stream.concat(
                emptyFieldWarnings(document)
                    .map(warning -> printed(warning, file, document, "warning: ")),
                locate(warnings, file, document, "warning: ").stream())
            .toList());
  }

  private Stream<SpecProblem> emptyFieldWarnings(YamlDocument document) {
    return document.emptyFields().stream()
        .flatMap(field -> crd.warningAboutEmpty(field.prefix(), field.name()).stream());
  }

  private SpecResolution resolve(JsonNode written) {
    var resource = written.<ObjectNode>deepCopy().retain("metadata", "spec");
    resource.withObject("/metadata").retain("name", "namespace", "annotations");
    return policy.apply(SpecResolver.resolve(JSON.convertValue(resource, HamstringPipeline.class)));
  }

  /**
   * Warns about an input topic that has the name of another stage, unless some stage writes that
   * topic.
   */
  private static List<SpecProblem> stagesNamedAsTopics(JsonNode stages) {
    var names = new HashSet<String>();
    stages.forEach(stage -> names.add(stage.path("name").asText()));
    for (var stage : stages) {
      stage.at("/outputs/topics").forEach(topic -> names.remove(topic.asText()));
      names.remove(stage.at("/onPoison/deadLetterTopic").asText());
    }
    // If a stage reads a topic with its own name, that name really is a topic.
    stages
        .valueStream()
        .filter(
            stage -> stage.at("/inputs/topics").valueStream().anyMatch(stage.path("name")::equals))
        .forEach(stage -> names.remove(stage.path("name").asText()));
    var warnings = new ArrayList<SpecProblem>();
    for (int index = 0; index < stages.size(); index++) {
      for (var topic : stages.path(index).at("/inputs/topics")) {
        if (names.contains(topic.asText())) {
          warnings.add(
              SpecProblem.at(
                  "spec.stages[" + index + "].inputs.topics",
                  "'%s' is the name of a stage, and no stage writes such a topic"
                      .formatted(topic.asText()),
                  "to read that stage's output, write inputs.stages: [" + topic.asText() + "]"));
        }
      }
    }
    return warnings;
  }

  /**
   * Checks references to the Secrets and ConfigMaps in the file. Other references are not checked,
   * because those objects may exist in the cluster.
   */
  private static List<SpecProblem> referenceProblems(
      SpecResolution resolution, List<ConfigObject> objects) {
    var contents = new HashMap<Source, SecretContent>();
    ConfigEntries.of(objects, resolution.pipeline().orElseThrow().namespace())
        .bySource()
        .forEach((source, entries) -> contents.put(source, SecretContent.of(entries)));
    return SecretResolver.problemsIn(resolution.pipeline().orElseThrow(), contents);
  }

  private List<SpecProblem> claimNames(Pipeline pipeline) {
    var claimant = pipeline.namespace() + "/" + pipeline.name();
    var names = ExclusiveResources.of(pipeline);
    names.forEach(name -> owners.putIfAbsent(name, claimant));
    return names.stream()
        .filter(name -> !owners.get(name).equals(claimant))
        .map(
            name ->
                SpecProblem.at(
                    "spec",
                    name + " is already used by the pipeline " + owners.get(name),
                    ExclusiveResources.remedy(List.of(name))))
        .toList();
  }

  private static List<String> locate(
      List<SpecProblem> problems, String file, YamlDocument document, String severity) {
    return problems.stream()
        .sorted(Comparator.comparingInt(problem -> lineOf(problem.field(), document)))
        .map(problem -> printed(problem, file, document, severity))
        .toList();
  }

  private static String printed(
      SpecProblem problem, String file, YamlDocument document, String severity) {
    return "%s:%s: %s%s"
        .formatted(
            file, lineOf(problem.field(), document), severity, PrintableText.of(problem.message()));
  }

  /** A stage that the operator adds implicitly is reported at the start of the document. */
  private static int lineOf(SpecField field, YamlDocument document) {
    if (field.stage() == null) {
      return document.lineOf(field.path());
    }
    var stages = document.content().at("/spec/stages");
    for (int index = 0; index < stages.size(); index++) {
      if (stages.path(index).path("name").asText().equals(field.stage())) {
        return document.lineOf("spec.stages[" + index + "]." + field.path());
      }
    }
    return document.lineOf("");
  }
}
