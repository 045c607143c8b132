package io.hamstring.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.PrintableText;
import io.hamstring.operator.convert.ConversionResult;
import io.hamstring.operator.convert.HamstringConfigConverter;
import io.hamstring.operator.convert.PipelineYaml;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The command {@code convert [--verbose] config.yaml [name [namespace]]}. It prints a
 * HamstringPipeline for a HAMSTRING configuration, and what a person has to decide. The file {@code
 * -} is the standard input.
 */
public final class ConvertConfigCommand {

  private static final String VERBOSE = "--verbose";

  /** More notes would not be read. */
  private static final int MAX_LINES = 10;

  private static final String LABEL = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,253}$)" + LABEL + "(?:\\." + LABEL + ")*");
  private static final Pattern NAMESPACE = Pattern.compile("(?=.{1,63}$)" + LABEL);

  private static final int USAGE = 64;
  private static final int UNREADABLE = 66;

  private ConvertConfigCommand() {}

  /**
   * Prints the pipeline to {@code out} and notes about it to {@code err}. Returns the exit code.
   */
  public static int run(String[] arguments, InputStream in, PrintStream out, PrintStream err) {
    var values = new ArrayList<>(List.of(arguments));
    boolean verbose = values.remove(VERBOSE);
    if (!arguments[0].equals("convert") || values.size() < 2 || values.size() > 4) {
      err.println(
          "usage: convert [--verbose] config.yaml [name [namespace]] | check URL |"
              + " try NAMESPACE BROKERS TIMEOUT; without arguments it runs the operator");
      return USAGE;
    }
    var file = values.get(1);
    var name = values.size() > 2 ? values.get(2) : "hamstring";
    var namespace = values.size() > 3 ? values.get(3) : "default";
    if (!NAME.matcher(name).matches() || !NAMESPACE.matcher(namespace).matches()) {
      err.println(
          (NAME.matcher(name).matches() ? "the namespace '" + namespace : "the name '" + name)
              + "' is invalid; use at most 63 lower-case letters, digits and inner hyphens");
      return USAGE;
    }
    try {
      var conversionResult = HamstringConfigConverter.convert(read(file, in), namespace, name);
      out.print(PipelineYaml.of(conversionResult));
      print(conversionResult, verbose, err);
      return 0;
    } catch (NoSuchFileException missing) {
      err.println(file + " does not exist");
      return UNREADABLE;
    } catch (IOException unreadable) {
      err.println(PrintableText.ofLines(String.valueOf(unreadable.getMessage())));
      return UNREADABLE;
    } catch (IllegalArgumentException unusable) {
      err.println(ReportedText.printable(file + " cannot be converted: " + unusable.getMessage()));
      return UNREADABLE;
    }
  }

  private static JsonNode read(String file, InputStream in) throws IOException {
    if (file.equals("-")) {
      return YamlReader.readConfig("standard input", in);
    }
    var path = Path.of(file);
    if (Files.exists(path) && (Files.isDirectory(path) || !Files.isReadable(path))) {
      throw new IOException(file + " is not a readable file");
    }
    try (var content = Files.newInputStream(path)) {
      return YamlReader.readConfig(file, content);
    }
  }

  private static void print(ConversionResult conversionResult, boolean verbose, PrintStream err) {
    var decisions = conversionResult.decisions();
    int shown = verbose || decisions.size() <= MAX_LINES ? decisions.size() : MAX_LINES - 1;
    decisions
        .subList(0, shown)
        .forEach(decision -> err.println("- " + ReportedText.printable(decision)));
    if (shown < decisions.size()) {
      err.println(
          "- " + (decisions.size() - shown) + " more items to review: use " + VERBOSE + ".");
    }
    if (verbose) {
      conversionResult.details().forEach(detail -> err.println(ReportedText.printable(detail)));
    }
  }
}
