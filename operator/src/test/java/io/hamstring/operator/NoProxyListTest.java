package io.hamstring.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoProxyListTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *.cluster.local             | .cluster.local
          *                           | ''
          'a.example, .svc, ,b'       | a.example,.svc,b
          [::1],10.0.0.0/8            | ::1,10.0.0.0/8
          10.*,<local>,my_host,b:8080 | b:8080
          """)
  void clientStartsWithUsualEntries(String noProxy, String effective) {
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://127.0.0.1:1")
            .withHttpsProxy("http://127.0.0.1:2")
            .withNoProxy(noProxy.split(","))
            .build();

    try (var client = KubernetesClientFactory.create(config)) {
      assertThat(client.getConfiguration().getNoProxy()).containsExactly(effective.split(","));
    }
  }
}
