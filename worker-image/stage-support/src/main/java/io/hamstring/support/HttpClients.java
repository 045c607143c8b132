package io.hamstring.support;

import java.net.http.HttpClient;

/** Builds the HTTP clients of the operator and the workers. */
public final class HttpClients {

  private HttpClients() {}

  /**
   * A builder for HTTP/1.1 without redirects. By default, Java asks {@code http://} servers for an
   * upgrade to HTTP/2, and some servers then drop the body of the request.
   */
  public static HttpClient.Builder newBuilder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER);
  }

  /**
   * Whether the client sends this header value unchanged. The client replaces some unsupported
   * characters with a question mark, and refuses the rest with an exception that quotes the whole
   * value.
   */
  public static boolean isHeaderValue(String value) {
    return value.chars().allMatch(c -> c == '\t' || c >= ' ' && c <= '~');
  }
}
