package io.hamstring.e2e.managed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.e2e.image.WorkerLaunch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets a worker create the stages in {@code src/test/user-stages}, whose libraries overlap with the
 * libraries of the IAM login. The worker has dummy keys, and can resolve no host name.
 */
@Tag("nightly")
@Tag("managed-kafka")
class UserLibrariesTest {

  private static final String IDENTITY =
      """
      <GetCallerIdentityResponse><GetCallerIdentityResult><Account>111122223333</Account>
      </GetCallerIdentityResult></GetCallerIdentityResponse>""";
  private static final String COUNT =
      """
      {"count": 17, "_shards": {"total": 1, "successful": 1, "failed": 0}}""";

  @TempDir Path folder;
  private final Map<String, String> variables = new HashMap<>();
  private HttpServer service;
  private volatile String stsResponse = IDENTITY;
  private volatile String userAgent;

  @BeforeEach
  void start() throws IOException {
    service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    service.createContext("/", exchange -> respond(exchange, stsResponse, false));
    service.createContext("/_count", exchange -> respond(exchange, COUNT, true));
    service.start();
    var empty = Files.createFile(folder.resolve("empty"));
    variables.put(
        "JDK_JAVA_OPTIONS",
        "-XX:TieredStopAtLevel=1 -Duser.home=%s -Djdk.net.hosts.file=%s".formatted(folder, empty));
    variables.put("URL", "http://127.0.0.1:" + service.getAddress().getPort());
    variables.put("BROKER", IamLoginServer.HOST);
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("AWS_REGION", IamLoginServer.REGION);
    variables.put("AWS_ACCESS_KEY_ID", "dummy");
    variables.put("AWS_SECRET_ACCESS_KEY", IamLoginServer.SECRET_KEY);
  }

  @AfterEach
  void stop() {
    service.stop(0);
  }

  @ParameterizedTest
  @EnumSource
  void openSearchKeepsItsHttpClient(WorkerLaunch launch) throws Exception {
    assertThat(create("SearchStage", launch, jarsOf("opensearch"))).contains("documents: 17");
  }

  @ParameterizedTest
  @EnumSource
  void anOldSdkKeepsItsHttpClient(WorkerLaunch launch) throws Exception {
    assertThat(create("AwsStage", launch, jarsOf("old-sdk"))).contains("account: 111122223333");
    assertThat(userAgent).contains("aws-sdk-java/2.20.162", "Apache");
  }

  @ParameterizedTest
  @EnumSource
  void aStageCanUseTheSdkOfTheWorker(WorkerLaunch launch) throws Exception {
    assertThat(create("AwsStage", launch, List.of())).contains("account: 111122223333");
  }

  @Test
  void theHttpClientThatAUserNamesWins() throws Exception {
    variables.put("SYNC_HTTP_SERVICE_IMPL", "org.example.Chosen");

    assertThat(create("AwsStage", WorkerLaunch.IMAGE, jarsOf("old-sdk")))
        .contains("org.example.Chosen");
  }

  @Test
  void iamWorksWithKeysBesideAnOldSdk() throws Exception {
    assertThat(logIn(jarsOf("old-sdk"))).isEqualTo("dummy");
  }

  @ParameterizedTest
  @ValueSource(strings = {".*", "(?!sts|aws-query).*", "(?!apache-client).*", "none"})
  void iamWorksWithARoleBesideTheseJarsOfAnOldSdk(String names) throws Exception {
    var expiry = Instant.now().plusSeconds(3600);
    stsResponse = TokenService.KEYS.formatted("role", IamLoginServer.SECRET_KEY, expiry);
    variables.remove("AWS_ACCESS_KEY_ID");
    variables.put("AWS_ENDPOINT_URL_STS", variables.get("URL"));
    variables.put("AWS_ROLE_ARN", "arn:aws:iam::111122223333:role/dummy");
    var token = Files.writeString(folder.resolve("token"), "dummy");
    variables.put("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString());
    var jars = jarsOf("old-sdk").stream().filter(jar -> jar.toFile().getName().matches(names));

    assertThat(logIn(jars.toList())).isEqualTo("role");
  }

  /** Returns the access key of a login whose signature is right. */
  private String logIn(List<Path> jars) throws Exception {
    var output = create("LoginStage", WorkerLaunch.IMAGE, jars);
    var requests = output.lines().filter(line -> line.contains("x-amz-signature")).toList();
    assertThat(requests).as(output).hasSize(1);

    var broker = new IamLoginServer();
    broker.evaluateResponse(requests.get(0).getBytes(UTF_8));
    return broker.getAuthorizationID();
  }

  private static List<Path> jarsOf(String project) throws IOException {
    var libraries = Path.of("target/user-stages", project).toAbsolutePath();
    assumeTrue(Files.exists(libraries), "run .ci/nightly managed-kafka");
    try (var jars = Files.list(libraries)) {
      return jars.sorted().toList();
    }
  }

  /** Returns the output of the worker's {@code config show}, which creates the stage. */
  private String create(String stage, WorkerLaunch launch, List<Path> jars) throws Exception {
    var classPath = new ArrayList<>(jars);
    classPath.add(compile(stage, jars));
    var config =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            environment: {kafka_bootstrap_servers: "unused.invalid:9092"}
            pipeline:
              namespace: default
              name: libraries
              stage: {name: work, type: custom, class_name: %s, group: work, inputs: [in]}
            """
                .formatted(stage));
    var log = folder.resolve("worker.log");
    var builder = launch.with(classPath).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.command().addAll(List.of("config", "show", "--config=" + config));
    builder.environment().clear();
    builder.environment().putAll(variables);
    var worker = builder.start();
    try {
      assertThat(worker.waitFor(2, TimeUnit.MINUTES)).as("the worker has ended").isTrue();
      return Files.readString(log);
    } finally {
      worker.destroyForcibly();
    }
  }

  private Path compile(String stage, List<Path> jars) {
    var classes = folder.resolve("classes");
    var path = new StringJoiner(":");
    jars.forEach(jar -> path.add(jar.toString()));
    path.add(System.getProperty("java.class.path"));
    var source = "src/test/user-stages/" + stage + ".java";
    String[] arguments = {"-proc:none", "-cp", path.toString(), "-d", classes.toString(), source};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
    return classes;
  }

  private void respond(HttpExchange exchange, String body, boolean compresses) throws IOException {
    userAgent = exchange.getRequestHeaders().getFirst("User-Agent");
    exchange.getRequestBody().readAllBytes();
    if (compresses) {
      exchange.getResponseHeaders().add("Content-Encoding", "gzip");
    }
    exchange.sendResponseHeaders(200, 0);
    try (var plain = exchange.getResponseBody();
        var out = compresses ? new GZIPOutputStream(plain) : plain) {
      out.write(body.getBytes(UTF_8));
    }
  }
}
