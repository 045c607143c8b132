package io.hamstring.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The queries of the chart's dashboard, as Grafana sends them for all times. */
final class DashboardQueries {

  private static final Path DASHBOARD =
      Path.of("../../helm/hamstring-operator/files/dashboards/sink.json");

  private DashboardQueries() {}

  static List<String> of(String database) throws IOException {
    var panels = new ObjectMapper().readTree(DASHBOARD.toFile()).path("panels");
    var queries =
        panels.findValuesAsText("rawSql").stream()
            .map(query -> query.replace("$database", database))
            .map(
                query ->
                    query.replaceAll(
                        "\\$__timeFilter\\((\\w+)\\)",
                        "$1 >= toDateTime('2025-01-01 00:00:00') AND $1 <= now()"))
            .toList();
    assertThat(queries).hasSizeGreaterThan(10).noneMatch(query -> query.contains("$"));
    return queries;
  }
}
