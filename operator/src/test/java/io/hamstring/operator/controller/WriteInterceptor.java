package io.hamstring.operator.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import java.util.function.Consumer;

/** Runs test code before each write of a Kubernetes client, which delays that write. */
record WriteInterceptor(Consumer<HttpRequest> beforeWrite) implements Interceptor {

  /** A client for the same API server as {@code client}. */
  KubernetesClient addTo(KubernetesClient client) {
    var http = client.getHttpClient().newBuilder().addOrReplaceInterceptor("writes", this);
    return new KubernetesClientImpl(http.build(), client.getConfiguration());
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    if (!request.method().equals("GET")) {
      beforeWrite.accept(request);
    }
  }
}
