package io.hamstring.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A ClickHouse server (the Debian package) on free loopback ports. */
public final class ClickHouseServer extends ServerProcess {

  public static final String USER = "default";

  private static final String PROGRAM = "clickhouse-server";
  private static final Duration START_BOUND = Duration.ofSeconds(60);
  private static final Duration ANSWER_BOUND = Duration.ofSeconds(20);

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(2))
          .build();

  private final Path folder;
  private final String password;
  private final Map<String, String> tableSettings = new TreeMap<>();
  private final Map<String, String> passwords = new TreeMap<>();
  private final int[] ports = freePorts(2);
  private Path certificate;
  private Path key;

  /**
   * Does not start the server yet.
   *
   * @param folder folder for configuration, data and log
   * @param password password of the user {@link #USER}
   */
  public ClickHouseServer(Path folder, String password) {
    this.folder = folder.toAbsolutePath();
    this.password = password;
    passwords.put(USER, password);
  }

  /**
   * Adds a user before the start. The name must be an XML name, whose only prefix can be "team:".
   */
  public ClickHouseServer withUser(String name, String userPassword) {
    passwords.put(name, userPassword);
    return this;
  }

  /** Adds a setting for all tables, such as {@code parts_to_throw_insert}, before the start. */
  public ClickHouseServer withTables(String setting, String value) {
    tableSettings.put(setting, value);
    return this;
  }

  /** Also accepts TLS connections. The files are PEM. Call it before the start. */
  public ClickHouseServer withTls(Path pemCertificate, Path pemKey) {
    certificate = pemCertificate;
    key = pemKey;
    return this;
  }

  /** The path of the program, if it is installed. */
  public static Optional<Path> program() {
    var path = System.getenv().getOrDefault("PATH", "");
    return Stream.concat(Stream.of(path.split(":")), Stream.of("/usr/sbin", "/usr/bin"))
        .map(folder -> Path.of(folder, PROGRAM))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** The URL of the HTTP interface; it does not change when the server restarts. */
  public URI url() {
    return URI.create("http://" + HOST + ":" + ports[0]);
  }

  /** The URL for TLS, if there is a certificate. */
  public URI secureUrl() {
    return URI.create("https://" + HOST + ":" + ports[1]);
  }

  @Override
  void launch() {
    try {
      writeConfiguration();
      process =
          ChildProcess.start(
              new ProcessBuilder(
                      program().orElseThrow(() -> new IOException("no " + PROGRAM)).toString(),
                      "--config-file=" + folder.resolve("config.xml"))
                  .redirectErrorStream(true)
                  .redirectOutput(folder.resolve("output").toFile()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start ClickHouse in " + folder, e);
    }
  }

  private void writeConfiguration() throws IOException {
    for (var name : new String[] {"data", "tmp", "files", "schemas"}) {
      Files.createDirectories(folder.resolve(name));
    }
    var tls =
        """
        <https_port>%d</https_port>
        <openSSL><server><certificateFile>%s</certificateFile>
          <privateKeyFile>%s</privateKeyFile><verificationMode>none</verificationMode>
          <loadDefaultCAFile>true</loadDefaultCAFile><cacheSessions>true</cacheSessions>
          <disableProtocols>sslv2,sslv3</disableProtocols></server></openSSL>
        """
            .formatted(ports[1], certificate, key);
    var tables =
        tableSettings.entrySet().stream()
            .map(setting -> "<%s>%s</%1$s>".formatted(setting.getKey(), setting.getValue()))
            .collect(Collectors.joining());
    Files.writeString(
        folder.resolve("config.xml"),
        """
        <yandex>
          <logger><level>warning</level><log>%1$s/log</log><errorlog>%1$s/errors</errorlog>
            <size>20M</size><count>2</count></logger>
          <listen_host>127.0.0.1</listen_host><http_port>%2$d</http_port>%3$s
          <path>%1$s/data/</path><tmp_path>%1$s/tmp/</tmp_path>
          <user_files_path>%1$s/files/</user_files_path>
          <format_schema_path>%1$s/schemas/</format_schema_path>
          <users_config>%1$s/users.xml</users_config>
          <default_profile>default</default_profile><default_database>default</default_database>
          <mark_cache_size>16777216</mark_cache_size><timezone>UTC</timezone>
          <merge_tree>%4$s</merge_tree>
        </yandex>
        """
            .formatted(folder, ports[0], certificate == null ? "" : tls, tables));
    var user =
        """
        <%s><password><![CDATA[%s]]></password><networks><ip>127.0.0.1</ip></networks>
          <profile>default</profile><quota>default</quota></%1$s>
        """;
    var users =
        passwords.entrySet().stream()
            .map(login -> user.formatted(login.getKey(), login.getValue()))
            .collect(Collectors.joining());
    Files.writeString(
        folder.resolve("users.xml"),
        """
        <yandex>
          <profiles><default><max_memory_usage>1000000000</max_memory_usage></default></profiles>
          <users xmlns:team="urn:team">%s</users>
          <quotas><default><interval><duration>3600</duration><queries>0</queries><errors>0</errors>
            <result_rows>0</result_rows><read_rows>0</read_rows>
            <execution_time>0</execution_time></interval></default></quotas>
        </yandex>
        """
            .formatted(users));
  }

  /** Runs a query and returns the result without the last line break. */
  public String query(String sql) {
    var encoded = URLEncoder.encode(password, StandardCharsets.UTF_8);
    var request =
        HttpRequest.newBuilder(URI.create(url() + "/?user=" + USER + "&password=" + encoded))
            .timeout(ANSWER_BOUND)
            .POST(HttpRequest.BodyPublishers.ofString(sql))
            .build();
    try {
      var answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(sql + ": " + answer.body());
      }
      return answer.body().strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  void awaitReady() {
    if (!answersWithin(START_BOUND, () -> query("SELECT 1"))) {
      close();
      throw new IllegalStateException("ClickHouse did not start, see " + folder);
    }
  }
}
