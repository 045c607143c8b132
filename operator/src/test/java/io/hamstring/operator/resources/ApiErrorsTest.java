package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.KubernetesClientFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ApiErrorsTest {

  @Test
  void aServerThatNeverRespondsIsATransientTimeout() throws IOException {
    try (var silent = listen()) {
      var failure = failureOfApply(silent.getLocalPort(), 200);

      assertThat(ApiErrors.messageOf(failure)).isEqualTo("the request to the API server timed out");
      assertThat(ApiErrors.isTransient(failure)).isTrue();
    }
  }

  /** The client has two timers for a request, and this is the exception of the other one. */
  @Test
  void aTimeoutWithoutAMessageIsATransientTimeout() {
    var failure = new KubernetesClientException(null, new TimeoutException());

    assertThat(ApiErrors.messageOf(failure)).isEqualTo("the request to the API server timed out");
    assertThat(ApiErrors.isTransient(failure)).isTrue();
  }

  @Test
  void aRefusedConnectionIsTransientAndNamed() throws IOException {
    var stopped = listen();
    stopped.close();

    var failure = failureOfApply(stopped.getLocalPort(), 10_000);

    assertThat(ApiErrors.messageOf(failure)).isEqualTo("cannot connect to the API server");
    assertThat(ApiErrors.isTransient(failure)).isTrue();
  }

  @Test
  void aFailureWithinTheClientIsNotTransient() {
    var failure = new KubernetesClientException(null, new IllegalArgumentException("no name"));

    assertThat(ApiErrors.messageOf(failure)).contains("no name");
    assertThat(ApiErrors.isTransient(failure)).isFalse();
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  private static KubernetesClientException failureOfApply(int port, int timeoutMillis) {
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + port)
            .withNamespace("default")
            .withRequestTimeout(timeoutMillis)
            .withRequestRetryBackoffLimit(0)
            .build();
    var object = new ConfigMapBuilder().withNewMetadata().withName("a").endMetadata().build();
    try (var client = KubernetesClientFactory.create(config)) {
      return catchThrowableOfType(
          KubernetesClientException.class, client.resource(object)::serverSideApply);
    }
  }
}
