package io.hamstring.jdbc.stage;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SettingProblem;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.sink.TransactionSize;
import io.hamstring.jdbc.transaction.Transaction;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code config} of a stage of type {@code sql}. File names are relative to the pod's Secrets
 * directory.
 *
 * @param username null if the user name is in a file or in the URL
 * @param usernameFile may be null
 * @param passwordFile may be null
 * @param certificateFile the CA certificates to trust, or null
 * @param statement null if the stage has a {@code className}
 * @param assertUpdates whether a plain UPDATE must match a row
 */
record SqlStageSettings(
    String url,
    String username,
    String usernameFile,
    String passwordFile,
    String certificateFile,
    NamedStatement statement,
    boolean assertUpdates,
    int batchSize,
    Duration timeout,
    String tablePrefix) {

  static final String POSTGRESQL_URL = "jdbc:postgresql:";

  private static final List<String> KEYS =
      List.of(
          "url",
          "username",
          "password",
          "trustedCertificates",
          "statement",
          "batchSize",
          "timeout",
          "tablePrefix",
          "assertUpdates");

  /** The keys that only the operator writes. Error messages do not suggest them. */
  private static final List<String> FILE_KEYS =
      List.of("usernameFile", "passwordFile", "certificateFiles");

  private static final Pattern MISSPELLED_POSTGRESQL =
      Pattern.compile("(?i)jdbc:(postgres*(ql)?|psql|pg):");

  private static final Pattern PASSWORD_IN_URL =
      Pattern.compile("(?i)[?&;](ssl)?(password|pwd)=|//[^/?;:]*+:[^/?;@]*+@");

  private static final Pattern OWN_PREPARATION =
      Pattern.compile(
          "[?&](prepareThreshold=(?!0)|preparedStatementCacheQueries=|reWriteBatchedInserts=(?i:true))");

  /**
   * Reads the settings. A stage with a {@code className} can have additional keys, which belong to
   * that class.
   *
   * @throws InvalidSettingsException with every problem
   */
  static SqlStageSettings of(Stage stage) {
    var problems = new LinkedHashSet<SettingProblem>();
    if (!stage.outputs().isEmpty()) {
      problems.add(
          new SettingProblem(
              "outputs", "a stage of type sql writes to its database only; remove the outputs"));
    }
    var config = ConfigSection.at("config", stage.config(), problems);
    var url = url(config);
    var settings =
        new SqlStageSettings(
            url,
            config.text("username", null),
            config.text("usernameFile", null),
            config.text("passwordFile", null),
            certificateFile(config, url),
            statement(config, stage),
            stage.className() == null && config.flag("assertUpdates", true),
            config.integer("batchSize", TransactionSize.DEFAULT_RECORDS, 1, 100_000),
            config.duration(
                "timeout", Transaction.DEFAULT_TIMEOUT, Dialect.CHECK_TIMEOUT, Duration.ofHours(1)),
            config.converted("tablePrefix", SinkTables::checkedPrefix, SinkTables.DEFAULT_PREFIX));
    // The operator replaces valid Secret references with file names, so any that remain are
    // invalid.
    for (var reference : List.of("password", "trustedCertificates")) {
      if (config.has(reference)) {
        config.problem(reference, "must refer to a Secret, as in {name: <Secret>, key: <its key>}");
      }
    }
    if (stage.className() == null) {
      config.keys().stream()
          .filter(key -> !KEYS.contains(key) && !FILE_KEYS.contains(key))
          .forEach(
              key -> config.problem(key, "is unknown; known keys are " + String.join(", ", KEYS)));
    }
    if (!problems.isEmpty()) {
      throw new InvalidSettingsException(problems);
    }
    return settings;
  }

  /**
   * Whether to prepare the statement on the server for the duration of each batch. False if the URL
   * has an option with which the driver would keep the statement after the transaction.
   */
  boolean preparesForEachBatch() {
    return statement != null
        && url.startsWith(POSTGRESQL_URL)
        && !OWN_PREPARATION.matcher(url).find();
  }

  /** Validates the URL. Error messages never quote it, because it may contain a password. */
  private static String url(ConfigSection config) {
    var url = config.text("url", "");
    if (!url.matches("jdbc:\\w+:\\S+") || url.matches(POSTGRESQL_URL + "/[^/?].*")) {
      config.problem("url", "must be a JDBC URL, such as jdbc:postgresql://db:5432/shop");
    } else if (!url.startsWith(POSTGRESQL_URL) && MISSPELLED_POSTGRESQL.matcher(url).lookingAt()) {
      config.problem("url", "must begin with " + POSTGRESQL_URL + " for PostgreSQL");
    } else if (PASSWORD_IN_URL.matcher(url).find()) {
      config.problem("url", "must not contain a password; use username and password");
    }
    return url;
  }

  private static String certificateFile(ConfigSection config, String url) {
    var files = config.texts("certificateFiles");
    if (files.size() > 1) {
      config.problem(
          "trustedCertificates", "must have one entry, which may contain several certificates");
    } else if (!files.isEmpty() && !url.startsWith(POSTGRESQL_URL)) {
      config.problem(
          "trustedCertificates", "is only for PostgreSQL; use the driver's options in url");
    }
    return files.isEmpty() ? null : files.getFirst();
  }

  private static NamedStatement statement(ConfigSection config, Stage stage) {
    boolean hasStatement = !config.text("statement", "").isBlank();
    if (stage.className() == null && !hasStatement) {
      config.problem("statement", "is required, such as INSERT INTO orders VALUES (:value.id)");
    } else if (stage.className() != null && hasStatement) {
      config.problem("statement", "has no effect, because className writes the records; remove it");
    }
    return config.converted("statement", NamedStatement::parse, null);
  }
}
