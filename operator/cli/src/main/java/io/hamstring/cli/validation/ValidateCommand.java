package io.hamstring.cli.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.yaml.YamlDocument;
import io.hamstring.operator.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code hamstring validate}. */
@Command(
    name = "validate",
    header = "Validate pipelines offline, using the API server and operator rules.",
    description = {
      "Print each problem with its file, line, field and suggested fix. Pipelines must not share"
          + " a consumer group or intermediate topic. Secrets and ConfigMaps are checked if they"
          + " are in the pipeline file. Images and custom stage classes are not checked."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all pipelines are valid",
      "1:a pipeline is invalid, a file is unreadable, or no pipeline was found",
      "2:the command line is invalid"
    })
public final class ValidateCommand implements Callable<Integer> {

  private static final int INVALID = 1;

  private final InputStream in;
  private final PrintStream out;

  @Spec private CommandSpec command;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "YAML or JSON files, or - for stdin. Objects of other kinds are ignored.")
  private List<String> files;

  @Option(names = "--strict", description = "Treat warnings as errors.")
  private boolean strict;

  @Option(
      names = "--values",
      paramLabel = "FILE",
      description =
          "Helm values file for the operator. Also check its restrictions on pods and operator"
              + " authentication.")
  private String values;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message.")
  private boolean help;

  private int pipelines;
  private boolean failed;

  public ValidateCommand(InputStream in, PrintStream out) {
    this.in = in;
    this.out = out;
  }

  @Override
  public Integer call() throws IOException {
    var checker = new PipelineChecker(policy());
    for (var file : files) {
      try {
        var documents = read(file);
        var objects = validConfigObjects(nameOf(file), documents);
        documents.forEach(document -> check(checker, nameOf(file), document, objects));
      } catch (IOException unreadable) {
        fail(unreadable.getMessage());
      }
    }
    if (pipelines == 0 && !failed) {
      fail("no " + PipelineChecker.KIND + " found in " + String.join(", ", files));
    }
    return failed ? INVALID : ExitCode.OK;
  }

  /**
   * Returns the valid Secrets and ConfigMaps, and reports the invalid ones. A file without a
   * pipeline is ignored.
   */
  private List<ConfigObject> validConfigObjects(String file, List<YamlDocument> documents) {
    var valid = new ArrayList<ConfigObject>();
    if (documents.stream().anyMatch(document -> isMeantAsPipeline(document.content()))) {
      for (var object : ConfigObject.in(documents)) {
        var problems = object.problems(file);
        problems.forEach(this::fail);
        if (problems.isEmpty()) {
          valid.add(object);
        }
      }
    }
    return valid;
  }

  private void check(
      PipelineChecker checker, String file, YamlDocument document, List<ConfigObject> objects) {
    var object = document.content();
    if (!PipelineChecker.KIND.equals(object.path("kind").asText())) {
      if (isMeantAsPipeline(object)) {
        fail(file + ":" + document.lineOf("kind") + ": kind: must be " + PipelineChecker.KIND);
      } else if (object.at("/pipeline/log_collection").isObject()) {
        out.println(
            file
                + " is a HAMSTRING configuration; run 'hamstring convert' to convert it to a"
                + " pipeline");
      }
      return;
    }
    pipelines++;
    var findings = checker.check(file, document, objects);
    findings.problems().forEach(this::fail);
    findings.warnings().forEach(strict ? this::fail : out::println);
    if (findings.problems().isEmpty() && (!strict || findings.warnings().isEmpty())) {
      out.println(
          file
              + ": the pipeline "
              + object.at("/metadata/name").asText()
              + " is valid"
              + (findings.warnings().isEmpty() ? "" : ", but has warnings"));
    }
  }

  /**
   * Whether an object has the pipeline's kind or API group. Matching the API group ensures that a
   * pipeline with a misspelled kind is reported rather than skipped.
   */
  private static boolean isMeantAsPipeline(JsonNode object) {
    return object.path("apiVersion").asText().startsWith("hamstring.io/")
        || PipelineChecker.KIND.equalsIgnoreCase(object.path("kind").asText());
  }

  private void fail(String message) {
    failed = true;
    out.println(PrintableText.ofLines(message));
  }

  private List<YamlDocument> read(String file) throws IOException {
    if ("-".equals(file)) {
      return YamlReader.read(nameOf(file), in);
    }
    var path = Path.of(file);
    if (Files.isDirectory(path)) {
      throw new IOException(
          file + " is a directory; specify files, such as " + path.resolve("*.yaml"));
    }
    if (!Files.isReadable(path)) {
      throw new IOException(file + " is not a readable file");
    }
    return YamlReader.read(path);
  }

  private static String nameOf(String file) {
    return "-".equals(file) ? "standard input" : file;
  }

  /** The operator's restrictions from {@code --values}; none if that option is absent. */
  private UnaryOperator<SpecResolution> policy() {
    if (values == null) {
      return UnaryOperator.identity();
    }
    try {
      var policy = PipelinePolicy.NONE;
      for (var document : read(values)) {
        policy = PipelinePolicy.ofValues(document.content());
      }
      return policy::check;
    } catch (IOException | IllegalArgumentException invalid) {
      throw new ParameterException(command.commandLine(), "--values: " + invalid.getMessage());
    }
  }
}
