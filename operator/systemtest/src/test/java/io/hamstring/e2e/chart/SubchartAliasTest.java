package io.hamstring.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the chart as an aliased dependency of another chart. */
@Tag("slow")
class SubchartAliasTest {

  @TempDir private Path parent;

  @ParameterizedTest
  @CsvSource({
    "streamOperator, '', hamstring-streamoperator",
    "stream_operator, '', hamstring-stream-operator",
    "k8s-op2, '', hamstring-k8s-op2",
    "streamOperator, custom, custom"
  })
  void objectNamesAreValidAndTheSelectorKeepsTheAlias(String alias, String override, String name)
      throws IOException {
    var charts = Files.createDirectory(parent.resolve("charts"));
    new Helm(Chart.FOLDER).packageIt().withDestination(charts).call();
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: parent, version: 0.1.0,
          dependencies: [{name: hamstring-operator, version: '>=0.0.0-0', alias: %s}]}
        """
            .formatted(alias));
    var values = Chart.WITH_MONITORING + "fullnameOverride: '" + override + "'";

    var rendered = Chart.render(parent, alias + ":\n" + values.indent(2));

    assertThat(Chart.objects(rendered))
        .extracting(object -> object.at("/metadata/name").asText())
        .allMatch(objectName -> objectName.matches("[a-z0-9.-]+"));
    var deployment = Chart.findOnly(rendered, "Deployment");
    assertThat(deployment.at("/metadata/name").asText()).isEqualTo(name);
    assertThat(deployment.at("/spec/selector/matchLabels/app.kubernetes.io~1name").asText())
        .isEqualTo(alias);
  }
}
