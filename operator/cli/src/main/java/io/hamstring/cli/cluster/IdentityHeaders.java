package io.hamstring.cli.cluster;

import com.google.common.base.CharMatcher;
import com.google.common.escape.Escaper;
import com.google.common.net.PercentEscaper;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Adds the impersonation and basic authentication headers of a kubeconfig's user to each request.
 * The fabric8 client ignores the impersonation fields, and also ignores a user name that has no
 * password.
 */
final class IdentityHeaders implements Interceptor {

  /**
   * Percent-encodes the names of extra attributes, which often contain a slash. The API server
   * decodes them.
   */
  private static final Escaper HEADER_NAME = new PercentEscaper("!#$&'*+-.^_`|~", false);

  private static final CharMatcher PRINTABLE_ASCII = CharMatcher.inRange(' ', '~');

  private final List<Map.Entry<String, String>> headers = new ArrayList<>();

  /**
   * Builds the headers from a kubeconfig's user entry.
   *
   * @throws IOException if the entry is incomplete, contradictory or unsupported, so that requests
   *     would not run as the intended user
   */
  IdentityHeaders(AuthInfo user) throws IOException {
    add("as-uid", "Impersonate-Uid", Stream.ofNullable(user.getAsUid()).toList());
    add("as-groups", "Impersonate-Group", user.getAsGroups());
    Map<String, List<String>> extras = Objects.requireNonNullElse(user.getAsUserExtra(), Map.of());
    for (var extra : extras.entrySet()) {
      var header = "Impersonate-Extra-" + HEADER_NAME.escape(extra.getKey());
      add("as-user-extra", header, extra.getValue());
    }
    if (!headers.isEmpty() && !Kubeconfig.isSet(user.getAs())) {
      throw new IOException(
          "the kubeconfig's user has as-uid, as-groups or as-user-extra without 'as'; add the name"
              + " of the user to impersonate");
    }
    add("as", "Impersonate-User", Stream.ofNullable(user.getAs()).toList());
    if (Kubeconfig.isSet(user.getUsername())) {
      if (Kubeconfig.isSet(user.getToken())) {
        throw new IOException(
            "the kubeconfig's user has both a token and a username; remove one of them");
      }
      var password = Objects.toString(user.getPassword(), "");
      headers.add(
          Map.entry(
              "Authorization", HttpClientUtils.basicCredentials(user.getUsername(), password)));
    }
  }

  private void add(String field, String header, List<String> values) throws IOException {
    for (var value : Objects.requireNonNullElse(values, List.<String>of())) {
      if (Kubeconfig.isSet(value)) {
        // The JDK would replace non-ASCII characters with question marks, which would impersonate a
        // different identity.
        if (!PRINTABLE_ASCII.matchesAllOf(value)) {
          throw new IOException(
              "the kubeconfig's '%s' contains non-ASCII characters, which are not supported; %s"
                  .formatted(field, Kubeconfig.USE_KUBECTL_PROXY));
        }
        headers.add(Map.entry(header, value));
      }
    }
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    headers.forEach(header -> builder.header(header.getKey(), header.getValue()));
  }
}
