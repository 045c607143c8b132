package io.hamstring.cli.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.runtime.Installation;
import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.cli.validation.ValidateCommand;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.recovery.failure.FailureCause;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** {@code .ci/package-test} also builds and runs the projects. */
class NewCommandTest {

  private static final byte[] JAR = {'P', 'K', -1, '@', 'n', 'a', 'm', 'e', '@'};

  @TempDir private Path home;
  @TempDir private Path work;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @BeforeEach
  void unpack() throws IOException {
    Files.createSymbolicLink(
        home.resolve("templates"), Path.of("src/package/templates").toAbsolutePath());
    Files.write(Files.createDirectory(home.resolve("repository")).resolve("api.jar"), JAR);
  }

  @AfterEach
  void removeLink() throws IOException {
    Files.delete(home.resolve("templates"));
  }

  @ParameterizedTest
  @EnumSource
  void theProjectIsValidAndItsReadmeHasThePrintedCommands(Language language) throws IOException {
    var project = work.resolve("new/Ada's orders");

    assertThat(create(project.toString(), "--language", language.toString())).isZero();

    var commands = text().lines().filter(line -> line.startsWith("  ")).map(String::strip).toList();
    assertThat(commands).hasSize(3).startsWith("cd '" + work + "/new/Ada'\\''s orders'");
    assertThat(Files.readAllLines(project.resolve("README.md")))
        .containsSequence(commands.subList(1, 3));
    assertThat(project.resolve("orders.jsonl")).isNotEmptyFile();
    assertThat(project.resolve(".gitignore")).isNotEmptyFile();
    assertValid(project, "ada-s-orders");
  }

  @ParameterizedTest
  @EnumSource
  void failingToParseAnErrorPageDoesNotBlameTheRecord(Language language) throws IOException {
    assertThat(create(work + "/orders", "--language", language.toString())).isZero();

    var onPoison =
        Mappers.YAML.readTree(work.resolve("orders/pipeline.yaml").toFile()).findValue("onPoison");
    var errorPage = new NumberFormatException("<html>503 Service Unavailable</html>");

    assertThat(onPoison.path("deadLetterTopic").asText()).isEqualTo("invalid-orders");
    assertThat(FailureCause.of(errorPage, onPoison.path("rejectDataErrors").asBoolean()))
        .isEqualTo(FailureCause.UNKNOWN);
  }

  @Test
  void aJavaProjectHasItsOwnCopyOfTheLibraries() {
    assertThat(create(work.resolve("orders").toString())).isZero();

    assertThat(work.resolve("orders/repository/api.jar")).hasBinaryContent(JAR);
    assertThat(work.resolve("orders/pom.xml"))
        .content()
        .contains("<artifactId>orders</artifactId>")
        .doesNotContain("@", home.toString(), work.toString());
  }

  @ParameterizedTest
  @CsvSource({"2024, 2024", "true, true", "_My.Job_, my-job", "a/b/., b", "$1 & <x>, 1-x"})
  void theNameIsMadeFromTheFolder(String folder, String name) {
    assertThat(create(work + "/" + folder)).isZero();

    assertValid(work.resolve(folder), name);
  }

  @Test
  void aGivenNameIsUsed() {
    assertThat(create(work + "/___", "--name", "shop")).isZero();

    assertValid(work.resolve("___"), "shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ___    | --language=java | add --name
          orders | --name=Orders   | --name is 'Orders'; use
          orders | --language=go   | one of [JAVA, PYTHON]
          a:b    | --language=java | without ':'
          a%20b  | --language=java | without ':' or '%'
          """)
  void aMistakeWritesNothing(String folder, String option, String message) {
    assertThat(create(work + "/" + folder, option)).isEqualTo(2);

    assertThat(text()).contains(message);
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void existingFilesStayAsTheyAre() throws IOException {
    var file = Files.writeString(work.resolve("pom.xml"), "mine");

    assertThat(create(work.toString())).isEqualTo(2);
    assertThat(create(file.toString())).isEqualTo(2);
    assertThat(create(file + "/below")).isEqualTo(1);

    assertThat(text()).contains("is not empty", "is not a directory", file + " already exists");
    assertThat(work.toFile().list()).containsExactly("pom.xml");
    assertThat(file).hasContent("mine");
  }

  @Test
  void aNewGitRepositoryCountsAsEmpty() throws IOException {
    Files.createDirectory(work.resolve(".git"));

    assertThat(create(work.toString(), "--name=shop")).isZero();

    assertValid(work, "shop");
  }

  @Test
  void aFailureWhileWritingLeavesNothingBehind() throws IOException {
    var tooLong = Files.createDirectory(home.resolve("repository/" + "x".repeat(250)));
    Files.createFile(tooLong.resolve("y".repeat(250)));
    var nearlyTooLong = work + ("/" + "a".repeat(99)).repeat(37);

    assertThat(create(nearlyTooLong, "--name=shop")).isEqualTo(1);

    assertThat(text()).contains("cannot write the project", "yyy");
    assertThat(work).isEmptyDirectory();
  }

  @Test
  void anIncompletePackageIsNamed() throws IOException {
    Files.move(home.resolve("repository"), home.resolve("gone"));

    assertThat(create(work + "/orders")).isEqualTo(1);

    assertThat(text()).contains("repository is missing; unpack the package again");
    assertThat(work).isEmptyDirectory();
  }

  private int create(String... arguments) {
    var command = new NewCommand(() -> new Installation.Unpacked(home, Map.of()), out);
    return LocalRunMain.withShortErrors(new CommandLine(command))
        .setErr(new PrintWriter(out, true))
        .execute(arguments);
  }

  private void assertValid(Path project, String name) {
    var validate = new CommandLine(new ValidateCommand(InputStream.nullInputStream(), out));
    validate.execute("--strict", project.resolve("pipeline.yaml").toString());
    assertThat(text()).endsWith("the pipeline " + name + " is valid\n");
  }

  private String text() {
    return printed.toString(UTF_8);
  }
}
