package io.hamstring.support.runtime;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Properties;

/**
 * Creates a worker's HTTP servers. The JDK reads their common settings only for the first server of
 * a process, which a Java agent can create before {@code main}. The image and the local run
 * therefore also pass the settings on the command line.
 */
public final class HttpServers {

  private HttpServers() {}

  public static HttpServer bind(InetSocketAddress address, int backlog) throws IOException {
    System.getProperties().putAll(settings());
    return HttpServer.create(address, backlog);
  }

  /** The settings as options for the command line of a worker. */
  public static List<String> jvmOptions() throws IOException {
    return settings().entrySet().stream()
        .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue())
        .sorted()
        .toList();
  }

  private static Properties settings() throws IOException {
    var settings = new Properties();
    try (var file = HttpServers.class.getResourceAsStream("http-server.properties")) {
      settings.load(file);
    }
    return settings;
  }
}
