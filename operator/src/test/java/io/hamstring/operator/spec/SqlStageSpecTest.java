package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlStageSpecTest {

  private static final String CONFIG =
      "url: 'jdbc:postgresql://db/shop', statement: 'INSERT INTO a VALUES (:value)'";

  private static SpecResolution resolve(String config, String fields) {
    return BuiltInStageSettings.check(
        TestSpecs.resolve(
            """
            kafka: {bootstrapServers: 'kafka:9092'}
            monitoring: {clickhouse: {url: 'http://clickhouse:8123'}}
            stages:
              - {name: in, type: logserver}
              - {name: table, type: sql, inputs: {stages: [in]}, config: {%s}, %s}
            """
                .formatted(config, fields)));
  }

  @Test
  void secretsBecomeFilesOfThisStage() {
    var resolution =
        resolve(
            CONFIG
                + ", username: {name: shop, key: user}, password: {name: shop, key: password},"
                + " trustedCertificates: [{name: shop-ca, key: ca.crt}]",
            "");

    assertThat(resolution.problems()).isEmpty();
    assertThat(resolution.warnings()).isEmpty();
    var stage = resolution.pipeline().orElseThrow().stages().get(1);
    assertThat(stage.settings().stage().config())
        .containsOnlyKeys("url", "statement", "usernameFile", "passwordFile", "certificateFiles")
        .containsEntry("certificateFiles", List.of("database-trusted-0.crt"));
    assertThat(stage.secretFiles().get("database-password"))
        .isEqualTo(
            new SecretKeyReference(
                "shop", "password", new SpecField("table", "config.password"), Content.PASSWORD));
    assertThat(stage.settings().monitoringRows()).isFalse();
  }

  @Test
  void theStageBeforeItNeedNotKnowTheType() {
    var writer = resolve(CONFIG, "").pipeline().orElseThrow().stages().get(0);

    assertThat(writer.settings().stage().outputs())
        .containsExactly(new Output("pipeline-logserver_to_sql-table", StageType.CUSTOM));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          password: hunter2 | replicas: 1                        | config.password
          batchSize: 0      | replicas: 1                        | config.batchSize: must be
          timeout: 10m      | replicas: 1                        | spec.timeouts.maxPollInterval
          timeout: soon     | replicas: 1                        | config.timeout
          username: shop    | processor: {className: a.Book}     | config.statement
          username: shop    | parallelRecords: 8                 | parallelRecords
          username: shop    | outputs: {topics: [totals]}        | writes to its database
          username: shop    | processor: {container: {image: a}} | cannot join its transactions
          """)
  void whatCannotWorkIsRefusedByName(String config, String fields, String problem) {
    assertThat(resolve(CONFIG + ", " + config, fields).problems())
        .singleElement()
        .asString()
        .contains(problem)
        .doesNotContain("hunter2");
  }
}
