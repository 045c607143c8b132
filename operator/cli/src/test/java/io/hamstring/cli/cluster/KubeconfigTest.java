package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.BrokerCertificates;
import io.hamstring.cli.HamstringMain;
import io.hamstring.cli.status.StatusCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Compares what a server and a proxy see of {@code hamstring status} with what they see of kubectl.
 * Skipped if kubectl is not installed.
 */
@Tag("slow")
class KubeconfigTest {

  /** A name for the server's certificate. It is never resolved. */
  private static final String HIDDEN_HOST = "api.cluster.test";

  private static final String TRUSTING = "server: 'https://@SERVER', certificate-authority: ca.crt";

  @TempDir static Path folder;
  private static BrokerCertificates certificates;

  private RecordingApiServer api;
  private RecordingProxy proxy;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeAll
  static void writeCredentials() throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "kubectl"))),
        "kubectl is not on the PATH");
    certificates = BrokerCertificates.in(folder);
    ClientKeys.write(folder, certificates);
    Files.writeString(folder.resolve("token"), "from-file\n");
    Files.writeString(
        folder.resolve("credential.json"),
        """
        {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
         "status": {"token": "from-plugin"}}
        """);
  }

  @BeforeEach
  void start() throws Exception {
    serve(certificates.broker());
  }

  private void serve(BrokerCertificates.Identity identity) throws Exception {
    if (api != null) {
      stop();
    }
    api = new RecordingApiServer(identity, certificates.authority());
    proxy = new RecordingProxy(api.port());
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    api.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          token: t, as: deployer                                           | impersonate-user=[deployer]
          token: t, as: d, as-uid: '7', as-groups: [a, 'b c']              | impersonate-group=[a, b c]
          token: t, as: d, as-user-extra: {acme.com/Project: [a, b]}       | com%2fproject=[a, b]
          token: t, as: '', as-groups: [], client-key: '', extensions: []  | Bearer t
          token: t, tokenFile: token                                       | Bearer from-file
          token: t, @PLUGIN                                                | Bearer t
          @PLUGIN, as: deployer                                            | Bearer from-plugin
          @PLUGIN, client-certificate: ada.crt, client-key: ada.key        | CN=ada
          username: ada, password: 'p:ä'                                   | Basic
          username: ada                                                    | Basic
          auth-provider: {name: oidc, config: {client-id: a, idp-issuer-url: 'https://@SERVER', id-token: @JWT}} | Bearer e30
          client-certificate: ada.crt, client-key: ada.key                 | CN=ada
          client-certificate: ada.pem, client-key: ada.pem                 | CN=ada
          client-certificate: sec1.crt, client-key: sec1.key               | CN=sec1
          client-certificate: pkcs1.crt, client-key: pkcs1.key             | CN=pkcs1
          client-certificate: rsa.crt, client-key: rsa.key                 | CN=rsa
          client-certificate: ed25519.crt, client-key: ed25519.key         | CN=ed25519
          client-certificate-data: @ada.crt, client-key-data: @ada.key     | CN=ada
          """)
  void theServerSeesTheSameUser(String user, String expected) throws Exception {
    assertThat(sameAsKubectl(kubeconfig(TRUSTING, user))).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "server: 'https://@SERVER', certificate-authority-data: @ca.crt",
        "server: 'https://@SERVER/k8s/clusters/c-1', certificate-authority: ca.crt",
        TRUSTING + ", certificate-authority-data: '', proxy-url: '', tls-server-name: ''",
        TRUSTING + ", disable-compression: true, extensions: [{name: a, extension: {b: c}}]",
        TRUSTING + ", tls-server-name: localhost",
        TRUSTING + ", proxy-url: 'http://@PROXY'",
        "server: 'https://@SERVER', insecure-skip-tls-verify: true, proxy-url: 'http://@PROXY/'"
      })
  void theRouteIsTheSame(String cluster) throws Exception {
    // No variable applies to a loopback address, which includes each local run.
    variables.putAll(Map.of("HTTPS_PROXY", proxy.address(), "HTTP_PROXY", proxy.address()));

    var seen = sameAsKubectl(kubeconfig(cluster, "token: t"));

    assertThat(seen.contains("CONNECT")).isEqualTo(cluster.contains("@PROXY"));
  }

  @Test
  void aRejectedTokenIsNotReplacedByAnotherIdentity() throws Exception {
    api.respondWith(401);
    var file = kubeconfig(TRUSTING, "token: t, @PLUGIN");

    assertThat(status(file)).contains("rejected your credentials");
    assertThat(api.takeRequests()).singleElement().asString().contains("Bearer t");
  }

  @Test
  void credentialsInTheServerAddressAreRefused() throws Exception {
    assertThat(status(kubeconfig(TRUSTING.replace("//", "//ada:hunter2@"), "token: t")))
        .contains("server contains credentials")
        .doesNotContain("hunter2");
    assertThat(api.takeRequests()).isEmpty();
  }

  @Test
  void aTokenIsSentOverTlsToAnAddressWithoutAScheme() throws Exception {
    assertThat(status(kubeconfig(TRUSTING.replace("https://", ""), "token: t")))
        .contains("has no pipeline");
  }

  @Test
  void aForbiddenImpersonationNamesTheField() throws Exception {
    api.respondWith(403);

    assertThat(status(kubeconfig(TRUSTING, "token: t, as: deployer"))).contains("as: deployer");
  }

  /** It needs a process, because the JDK reads its proxy settings once. */
  @Test
  void httpsProxyIsUsedWithItsPassword() throws Exception {
    serve(certificates.server(HIDDEN_HOST));
    variables.put("https_proxy", "http://ada:p%40ss+word@" + proxy.address());
    var file = kubeconfig(TRUSTING.replace("@SERVER", HIDDEN_HOST), "token: t");
    kubectl(file);
    var expected = seen();

    var output =
        run(
            file,
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), ""),
            "-cp",
            System.getProperty("java.class.path"),
            HamstringMain.class.getName(),
            "status");

    assertThat(output).contains("has no pipeline");
    assertThat(seen()).isEqualTo(expected).contains(HIDDEN_HOST + ":443 ada:p@ss+word");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          api.cluster.test | ''                                  | true
          api.cluster.test | *                                   | false
          api.cluster.test | a.test, CLUSTER.test ,              | false
          api.cluster.test | .cluster.test                       | false
          api.cluster.test | *.cluster.test                      | false
          api.cluster.test | .api.cluster.test,luster.test,api.* | true
          api.cluster.test | api.cluster.test:443,,[,a_b         | true
          192.0.2.77       | 192.0.2.64/28                       | false
          192.0.2.77       | 192.0.2.80/28,192.0.2.7,::/0        | true
          192.0.2.77       | 192.0.2.77                          | false
          [2001:db8::1]    | 2001:db8::/32                       | false
          [2001:db8::1]    | 2001:db8:0::1                       | false
          localhost        | ''                                  | false
          [::1]            | ''                                  | false
          """)
  void noProxyExemptsTheSameServers(String host, String noProxy, boolean isProxied)
      throws Exception {
    variables.putAll(Map.of("HTTPS_PROXY", proxy.address(), "no_proxy", noProxy));

    // With this port, a direct attempt fails before a name is resolved or a packet is sent.
    kubectl(kubeconfig(TRUSTING.replace("@SERVER", host + ":99999"), "token: t"));

    assertThat(proxy.takeRequests().isEmpty()).as("kubectl is direct").isEqualTo(!isProxied);
    assertThat(ProxyRoute.to(URI.create("https://" + host + ":6443"), null, variables).isPresent())
        .isEqualTo(isProxied);
  }

  @Test
  void aPluginGetsTheSameClusterInformation() throws Exception {
    var copy = folder.resolve("exec-info.json");
    var file =
        kubeconfig(
            TRUSTING
                + ", proxy-url: 'http://@PROXY', disable-compression: true, extensions: [{name:"
                + " client.authentication.k8s.io/exec, extension: {audience: shop}}]",
            ("exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never,"
                    + " provideClusterInfo: true, command: sh, args: [-c, 'printenv"
                    + " KUBERNETES_EXEC_INFO > %s; cat %s']}")
                .formatted(copy, folder.resolve("credential.json")));
    kubectl(file);
    var expected = new ObjectMapper().readTree(copy.toFile());
    Files.delete(copy);

    status(file);

    assertThat(expected.at("/spec/cluster/config/audience").asText()).isEqualTo("shop");
    assertThat(new ObjectMapper().readTree(copy.toFile())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          token: t, as-groups: [admins]                     | without 'as'
          token: t, username: ada, password: p              | both a token and a username
          client-certificate: ada.crt                       | add its client-key
          client-certificate: ada.crt, client-key: ada.crt  | client-key contains no
          client-certificate: token, client-key: ada.key    | client-certificate contains no
          auth-provider: {name: azure, config: {}}          | auth-provider
          """)
  void aUserThatKubectlRefusesIsRefusedByName(String user, String message) throws Exception {
    var file = kubeconfig(TRUSTING, user);
    kubectl(file);

    assertThat(status(file)).contains(message);
    assertThat(api.takeRequests()).isEmpty();
  }

  @Test
  void aMissingCurrentContextIsNotReplacedByThatOfAnotherFile() throws Exception {
    var first = Files.writeString(folder.resolve("first"), "current-context: gone");
    var files = first + File.pathSeparator + kubeconfig(TRUSTING, "token: t");
    kubectl(Path.of(files));

    assertThat(status(Path.of(files))).contains("no context 'gone'");
    assertThat(api.takeRequests()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ada:wrong@"})
  void aProxyThatRequiresALoginSaysSo(String login) throws Exception {
    proxy.respondWith(407);
    var file = kubeconfig(TRUSTING + ", proxy-url: 'http://" + login + "@PROXY'", "token: t");

    assertThat(status(file)).contains("proxy-url requires a valid login", "USER:PASSWORD@");
  }

  @Test
  void aProxyThatFailsIsNamedWithoutItsPassword() throws Exception {
    var file = kubeconfig(TRUSTING + ", proxy-url: 'http://ada:hunter2@@PROXY'", "token: t");
    for (int code : List.of(403, 407)) {
      proxy.respondWith(code);

      assertThat(status(file)).contains(proxy.address(), "proxy-url").doesNotContain("hunter2");
    }
    assertThat(status(kubeconfig(TRUSTING + ", proxy-url: 'https://@PROXY'", "token: t")))
        .contains("proxy-url", "https://", "kubectl proxy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tls-server-name | server: 'https://@SERVER', tls-server-name: api.cluster.test     | token: t
          proxy-url       | server: 'https://localhost:@PORT', proxy-url: 'socks5://@PROXY' | token: t
          'as'            | server: 'https://@SERVER'                                       | token: t, as: jörg
          """)
  void anUnsupportedFieldIsRefusedAndKubectlProxyIsTheWayOut(
      String field, String cluster, String user) throws Exception {
    if (cluster.contains(HIDDEN_HOST)) {
      serve(certificates.server(HIDDEN_HOST));
    }
    var file = kubeconfig(cluster + ", certificate-authority: ca.crt", user);

    assertThat(status(file)).contains("kubeconfig's " + field, "kubectl proxy");
    assertThat(api.takeRequests()).isEmpty();

    var relay = process(file, "kubectl", "proxy", "--port=0").start();
    try {
      var address = relay.inputReader().readLine().replace("Starting to serve on ", "");
      var own = folder.resolve("proxied");
      run(own, "kubectl", "config", "set-cluster", "proxy", "--server=http://" + address);
      run(own, "kubectl", "config", "set-context", "proxy", "--cluster=proxy");
      run(own, "kubectl", "config", "use-context", "proxy");

      assertThat(status(own)).contains("has no pipeline");
      assertThat(api.takeRequests()).singleElement().asString().contains("authorization=");
    } finally {
      relay.destroyForcibly().waitFor();
    }
  }

  /** Returns what the proxy and the server have seen of both programs. */
  private String sameAsKubectl(Path file) throws Exception {
    assertThat(kubectl(file)).contains("HamstringPipelineList");
    var expected = seen();

    assertThat(status(file)).contains("has no pipeline");
    assertThat(seen()).isEqualTo(expected);
    return expected;
  }

  private String seen() {
    return List.<Set<String>>of(proxy.takeRequests(), api.takeRequests()).toString();
  }

  private Path kubeconfig(String cluster, String user) throws IOException {
    var text =
        """
        apiVersion: v1
        kind: Config
        current-context: c
        clusters: [{name: k, cluster: {%s}}]
        contexts: [{name: c, context: {cluster: k, user: u}}]
        users: [{name: u, user: {%s}}]
        """
            .formatted(cluster, user)
            .replace("@SERVER", "127.0.0.1:@PORT")
            .replace("@PORT", String.valueOf(api.port()))
            .replace("@PROXY", proxy.address())
            // An unsigned token that expires in 2286.
            .replace("@JWT", "e30.eyJleHAiOjk5OTk5OTk5OTl9.c2ln")
            .replace(
                "@PLUGIN",
                "exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never,"
                    + " command: cat, args: [%s]}".formatted(folder.resolve("credential.json")));
    for (var name : List.of("ca.crt", "ada.crt", "ada.key")) {
      var data = Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve(name)));
      text = text.replace("@" + name, data);
    }
    return Files.writeString(folder.resolve("config"), text);
  }

  private String status(Path kubeconfig) {
    var all = new HashMap<>(variables);
    all.put("KUBECONFIG", kubeconfig.toString());
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);
    new CommandLine(new StatusCommand(out, new ClusterOptions(all, Redirect.DISCARD)))
        .setErr(new PrintWriter(out, true, UTF_8))
        .execute();
    return printed.toString(UTF_8);
  }

  private String kubectl(Path kubeconfig) throws Exception {
    return run(kubeconfig, "kubectl", "get", "--raw", "/version", "--request-timeout=30s");
  }

  private String run(Path kubeconfig, String... command) throws Exception {
    var process = process(kubeconfig, command).start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }

  private ProcessBuilder process(Path kubeconfig, String... command) {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    var environment = builder.environment();
    environment
        .keySet()
        .removeIf(name -> name.toUpperCase(Locale.ROOT).matches(".*_PROXY|KUBERNETES_.*"));
    environment.putAll(variables);
    environment.putAll(Map.of("KUBECONFIG", kubeconfig.toString(), "HOME", folder.toString()));
    return builder;
  }
}
