package io.hamstring.jdbc.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.jdbc.JdbcSink;
import io.hamstring.jdbc.JdbcSinkContract;
import io.hamstring.jdbc.TestDatabase;
import io.hamstring.stage.StageContext;
import io.hamstring.support.StageEnvironment;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlStageSettingsTest {

  private static final String URL = "jdbc:postgresql://127.0.0.1:5432/shop";

  private final SqlStageProvider provider = new SqlStageProvider();
  private final StageEnvironment environment =
      new StageEnvironment(Clock.systemUTC(), Path.of("secrets"), null);
  private final Map<String, Object> config =
      new HashMap<>(Map.of("url", URL, "statement", "INSERT INTO a VALUES (:key)"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          url         | postgres://u:hunter2@db/shop               | config.url: must be a JDBC URL
          url         | jdbc:postgresql://db/shop?password=hunter2 | config.url: must not contain a password
          url         | jdbc:mysql://u:hunter2@db/shop             | config.url: must not contain a password
          url         | jdbc:postgres://u/shop                     | config.url: must begin with jdbc:postgresql:
          url         | jdbc:PostgreSQL://u/shop                   | config.url: must begin with jdbc:postgresql:
          url         | jdbc:postgresql:/u/shop                    | config.url: must be a JDBC URL
          password    | hunter2                                    | config.password: must refer to a Secret
          statement   | ' '                                        | config.statement: is required
          statement   | INSERT INTO a VALUES (:cents)              | config.statement: has the unknown parameter :cents
          tablePrefix | a; DROP TABLE b                            | config.tablePrefix: must be up to 50 letters
          batchSize   | 0                                          | config.batchSize: must be a whole number
          timeout     | 1s                                         | config.timeout: must be from 5s
          statment    | a                                          | config.statment: is unknown; known keys are url, username, password, trustedCertificates, statement, batchSize, timeout, tablePrefix, assertUpdates
          """)
  void aWrongSettingIsNamed(String key, String value, String problem) {
    config.put(key, value);

    assertThatThrownBy(() -> provider.check(TestDatabase.stage(null, config)))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContaining(problem)
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://127.0.0.1/shop, 91",
    "jdbc:mysql://127.0.0.1/shop, 90500",
    "jdbc:mariadb://127.0.0.1/shop, 90500",
    "jdbc:mysql://127.0.0.1/shop?socketTimeout=0,",
    "jdbc:h2:mem:shop,"
  })
  void theDriverGetsTheTimeoutInItsUnitUnlessTheUrlHasOne(String url, String socketTimeout) {
    config.putAll(Map.of("url", url, "timeout", "90500ms"));
    var stage = TestDatabase.stage(null, config);

    try (var pool = new ConnectionPool(SqlStageSettings.of(stage), Path.of("")).open(stage)) {
      assertThat(pool.getDataSourceProperties().getProperty("socketTimeout"))
          .isEqualTo(socketTimeout);
    }
  }

  @Test
  void aMissingDriverIsNamedByTheWorkerOnly() {
    config.put("url", "jdbc:other://127.0.0.1/shop");
    var stage = TestDatabase.stage(null, config);
    provider.check(stage);

    assertThatThrownBy(() -> provider.create(stage, environment))
        .hasMessageContaining("add the driver's jar");
  }

  @Test
  void aClassReplacesTheStatementAndMayHaveItsOwnSettings() {
    config.put("currency", "EUR");
    assertThatThrownBy(() -> provider.check(TestDatabase.stage("org.example.Book", config)))
        .hasMessageContaining("config.statement: has no effect");

    config.remove("statement");
    assertThat(SqlStageSettings.of(TestDatabase.stage("org.example.Book", config)).url())
        .isEqualTo(URL);
  }

  @Test
  void aClassMustBeAWriter() {
    var stage = TestDatabase.stage("java.lang.Object", config);

    assertThatThrownBy(() -> provider.create(stage, environment, new Object()))
        .hasMessageContaining("must implement io.hamstring.jdbc.JdbcRecordWriter");
  }

  @Test
  void aSinkHasNoOutputTopics() {
    var sink = JdbcSink.ofRecords(TestDatabase.inMemory().dataSource(), JdbcSinkContract::book);

    assertThatThrownBy(() -> sink.init(new StageContext("a", List.of("totals"), Map.of())))
        .hasMessageContaining("remove totals");
  }
}
