package io.hamstring.cli.project;

import io.hamstring.cli.runtime.ExitStatus;
import io.hamstring.cli.runtime.Installation;
import io.hamstring.cli.runtime.RunFailedException;
import io.hamstring.cli.view.ShellWord;
import io.hamstring.contract.BuildInfo;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code hamstring new}. */
@Command(
    name = "new",
    header = "Create a ready-to-run project with a custom stage.",
    description =
        "The project contains a stage, a test, pipeline.yaml, sample input and a README."
            + " Existing files are never overwritten.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the project was created",
      "1:the project could not be created; nothing was changed",
      "2:the command line is invalid, or the directory is not empty"
    })
public final class NewCommand implements Callable<Integer> {

  /** A name that is valid for a pipeline, an image and a Maven artifact. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private static final String NAME_RULE =
      "1 to 63 of the characters a-z, 0-9 and '-', with a letter or digit at both ends";
  private static final String RUN = "hamstring run pipeline.yaml --once";
  private static final String RECORDS =
      "--input orders.jsonl --input-format records --output output";

  private final Supplier<Installation> installation;
  private final PrintStream out;

  @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
  private Path folder;

  @Option(
      names = "--language",
      paramLabel = "java|python",
      description =
          "Project language: java creates a Maven project that requires only a JDK, and python"
              + " creates a sidecar that requires only the standard library. Default: java.")
  private Language language = Language.JAVA;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Pipeline name. Default: derived from the directory name.")
  private String givenName;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help message.")
  private boolean help;

  public NewCommand(Supplier<Installation> installation, PrintStream out) {
    this.installation = installation;
    this.out = out;
  }

  @Override
  public Integer call() throws RunFailedException {
    if (folder.toString().isEmpty()) {
      throw usageError("DIR is empty; specify a directory, or use . for the current directory");
    }
    var project = folder.toAbsolutePath().normalize();
    var name = name(project);
    try {
      requireUsable(project);
      files(name).writeTo(project);
    } catch (IOException failure) {
      throw new RunFailedException(
          "cannot write the project to " + folder + ": " + describe(failure));
    }
    out.printf("Created the pipeline %s. Next steps (see README.md for details):%n%n", name);
    out.printf("  cd %s%n", ShellWord.of(folder));
    out.printf(
        switch (language) {
          case JAVA ->
              "  ./mvnw -q package%n  %s --classpath 'target/classes:target/dependency/*' %s%n";
          case PYTHON -> "  python3 -m unittest%n  %s %s%n";
        },
        RUN,
        RECORDS);
    return ExitCode.OK;
  }

  private String name(Path project) throws RunFailedException {
    if (givenName != null) {
      if (!NAME.matcher(givenName).matches()) {
        throw usageError("--name is '%s'; use %s".formatted(givenName, NAME_RULE));
      }
      return givenName;
    }
    var last = Objects.toString(project.getFileName(), "");
    var name =
        Normalizer.normalize(last, Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    if (!NAME.matcher(name).matches()) {
      throw usageError(
          "cannot derive a pipeline name from '%s'; add --name with %s".formatted(last, NAME_RULE));
    }
    return name;
  }

  /**
   * Fails unless the directory is new or empty and usable for the build. A directory that contains
   * only {@code .git} counts as empty.
   */
  private void requireUsable(Path project) throws IOException, RunFailedException {
    // Reject paths with ':', which separates class path entries, or with '%', which Maven decodes
    // in file URLs.
    if (language == Language.JAVA && project.toString().matches("(?s).*[:%].*")) {
      throw usageError(
          "Maven cannot build in %s; choose a directory without ':' or '%%' in its path"
              .formatted(project));
    }
    if (Files.isDirectory(project)) {
      try (var entries = Files.list(project)) {
        if (entries.anyMatch(entry -> !entry.endsWith(".git"))) {
          throw usageError(folder + " is not empty; choose a new or empty directory");
        }
      }
    } else if (Files.exists(project, LinkOption.NOFOLLOW_LINKS)) {
      throw usageError(folder + " exists and is not a directory; choose another name");
    }
  }

  private ProjectFiles files(String name) throws IOException {
    var source = installation.get();
    var files = new ProjectFiles();
    files.addTemplate(source.template("common"), name, BuildInfo.CURRENT.version());
    files.addTemplate(source.template(language.toString()), name, BuildInfo.CURRENT.version());
    if (language == Language.JAVA) {
      files.addFolder(source.mavenRepository());
    }
    return files;
  }

  /**
   * Describes a failure. Access-denied and file-exists exceptions need extra text, because their
   * message is only a path.
   */
  private static String describe(IOException failure) {
    return switch (failure) {
      case AccessDeniedException _ -> "permission denied for " + failure.getMessage();
      case FileAlreadyExistsException _ -> "the file " + failure.getMessage() + " already exists";
      default -> failure.getMessage();
    };
  }

  private static RunFailedException usageError(String message) {
    return new RunFailedException(ExitStatus.USAGE, message);
  }
}
