package io.hamstring.cli.project;

import io.hamstring.cli.runtime.ExitStatus;
import io.hamstring.cli.runtime.Installation;
import io.hamstring.cli.runtime.RunFailedException;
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
    header = "Writes a small project with a stage of your own, which runs at once.",
    description =
        "The project has a stage, its test, pipeline.yaml, example input and a README. It never"
            + " replaces a file.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the project is written",
      "1:the project cannot be written; nothing has changed",
      "2:the command line is invalid, or the folder is not empty"
    })
public final class NewCommand implements Callable<Integer> {

  /** Valid for a pipeline, an image and a Maven artifact. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private static final String NAME_RULE =
      "1 to 63 of the characters a-z, 0-9 and '-', with a letter or digit at both ends";
  private static final String RUN = "hamstring run pipeline.yaml --once";
  private static final String RECORDS =
      "--input orders.jsonl --input-format records --output output";

  private final Supplier<Installation> installation;
  private final PrintStream out;

  @Parameters(paramLabel = "DIR", description = "A new or empty folder.")
  private Path folder;

  @Option(
      names = "--language",
      paramLabel = "java|python",
      description =
          "With java, a Maven project that needs only a JDK. With python, a sidecar that needs only"
              + " the standard library. Default: java.")
  private Language language = Language.JAVA;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The pipeline's name. Default: made from the name of the folder.")
  private String givenName;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  private boolean help;

  public NewCommand(Supplier<Installation> installation, PrintStream out) {
    this.installation = installation;
    this.out = out;
  }

  @Override
  public Integer call() throws RunFailedException {
    if (folder.toString().isEmpty()) {
      throw mistake("DIR is empty; name a folder, or use . for the current one");
    }
    var project = folder.toAbsolutePath().normalize();
    var name = name(project);
    try {
      requireUsable(project);
      files(name).writeTo(project);
    } catch (IOException failure) {
      throw new RunFailedException("cannot write the project to " + folder + ": " + why(failure));
    }
    out.printf("Wrote the pipeline %s. Its README.md explains these next steps:%n%n", name);
    out.printf("  cd %s%n", forShell(folder));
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
        throw mistake("--name is '%s'; use %s".formatted(givenName, NAME_RULE));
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
      throw mistake(
          "'%s' gives no name for the pipeline; add --name with %s".formatted(last, NAME_RULE));
    }
    return name;
  }

  /** A new Git repository counts as empty. */
  private void requireUsable(Path project) throws IOException, RunFailedException {
    // The first separates the entries of a class path, and Maven decodes the second in a file URL.
    if (language == Language.JAVA && project.toString().matches("(?s).*[:%].*")) {
      throw mistake(
          "Maven cannot build in %s; choose a folder without ':' and '%%' in its path"
              .formatted(project));
    }
    if (Files.isDirectory(project)) {
      try (var entries = Files.list(project)) {
        if (entries.anyMatch(entry -> !entry.endsWith(".git"))) {
          throw mistake(folder + " is not empty; choose a new or empty folder");
        }
      }
    } else if (Files.exists(project, LinkOption.NOFOLLOW_LINKS)) {
      throw mistake(folder + " exists and is not a folder; choose another name");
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

  /** The messages of these two exceptions are only a path. */
  private static String why(IOException failure) {
    if (failure instanceof AccessDeniedException) {
      return "this user has no access to " + failure.getMessage();
    }
    return failure instanceof FileAlreadyExistsException
        ? "the file " + failure.getMessage() + " is in the way"
        : failure.getMessage();
  }

  private static String forShell(Path path) {
    var text = path.toString().startsWith("-") ? "./" + path : path.toString();
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  private static RunFailedException mistake(String message) {
    return new RunFailedException(ExitStatus.USAGE, message);
  }
}
