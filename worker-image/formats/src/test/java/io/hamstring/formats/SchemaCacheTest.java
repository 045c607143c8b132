package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.registry.RegistryException;
import io.hamstring.formats.runtime.SchemaCache;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaCacheTest {

  private static final Duration PATIENT = Duration.ofMinutes(1);

  private final Map<String, String> secrets = new ConcurrentHashMap<>();
  private RecordedRegistry registry;
  private SchemaCache cache;

  @BeforeEach
  void start() throws IOException {
    registry = new RecordedRegistry();
    use(registry.settings(), PATIENT);
  }

  @AfterEach
  void stop() {
    cache.close();
    registry.close();
  }

  private void use(Registry settings, Duration patience) {
    if (cache != null) {
      cache.close();
    }
    cache = new SchemaCache(new RegistryClient(settings, secrets::get), patience);
  }

  private RegistryException failureOf(int id) {
    return catchThrowableOfType(RegistryException.class, () -> cache.byId(id));
  }

  @ParameterizedTest
  @CsvSource({
    "401, check the user and passwordSecret",
    "403, that this user may read",
    "429, it limits requests",
    "500, status 500",
    "302, set spec.schemaRegistry.url",
    "200, set spec.schemaRegistry.url"
  })
  void anAnswerWithoutASchemaIsAnOutageWithItsCause(int status, String cause) {
    registry.handleWith(exchange -> RecordedRegistry.send(exchange, status, "<html>"));

    assertThat(failureOf(1)).matches(RegistryException::isOutage).hasMessageContaining(cause);
  }

  @Test
  void aRequestThatEndsWithAnErrorIsRepeated() {
    var isShortOfMemory = new AtomicBoolean(true);
    RegistryClient.Secrets password =
        file -> {
          if (isShortOfMemory.getAndSet(false)) {
            throw new OutOfMemoryError("Cannot reserve direct buffer memory");
          }
          return "secret";
        };
    var settings =
        new Registry(
            registry.url(), null, "user", "password", List.of(), FormatSettings.Mapping.V1);
    cache.close();
    cache = new SchemaCache(new RegistryClient(settings, password), SchemaCache.DEFAULT_PATIENCE);

    assertThat(failureOf(1)).matches(RegistryException::isOutage).hasMessageContaining("memory");
    await().until(() -> failureOf(1) == null);
  }

  @Test
  void aRegistryThatIsDownIsAnOutage() {
    registry.close();

    assertThat(failureOf(1))
        .matches(RegistryException::isOutage)
        .hasMessageContaining("cannot be reached");
  }

  @Test
  void aRegistryThatLimitsRequestsIsLeftAloneAsLongAsItAsks() {
    registry.handleWith(
        exchange -> {
          exchange.getResponseHeaders().set("Retry-After", "50");
          RecordedRegistry.send(exchange, 429, "{}");
        });

    IntStream.range(0, 100).forEach(this::expectPause);

    assertThat(registry.requests()).hasSize(1);
  }

  private void expectPause(int attempt) {
    assertThat(failureOf(1).pause()).as("attempt %d", attempt).hasSeconds(50);
  }

  @Test
  void aSlowAnswerIsAnOutageAndIsUsedWhenItComes() throws Exception {
    use(registry.settings(), Duration.ofMillis(10));
    var held = new CompletableFuture<HttpExchange>();
    registry.handleWith(held::complete);

    assertThat(failureOf(1)).matches(RegistryException::isOutage).hasMessageContaining("is slow");
    registry.answer(held.get());

    await().until(() -> failureOf(1) == null);
    assertThat(registry.requests()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s:e cret", "€ü \"a\" 'b' \\\nc"})
  void aCorrectedPasswordEndsTheOutage(String password) {
    secrets.putAll(Map.of("user", "äpp\n", "password", "wrong" + password));
    use(
        new Registry(
            registry.url() + "/", null, "user", "password", List.of(), FormatSettings.Mapping.V1),
        PATIENT);
    var login = "Basic " + Base64.getEncoder().encodeToString(("äpp:" + password).getBytes(UTF_8));
    registry.handleWith(
        exchange -> {
          if (login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            registry.answer(exchange);
          } else {
            RecordedRegistry.send(exchange, 401, "{}");
          }
        });

    assertThat(failureOf(1)).hasMessageContaining("401").hasMessageNotContaining("wrong");
    secrets.put("password", password + "\n");

    await().until(() -> failureOf(1) == null);
  }

  @Test
  void aPrivateCertificateMustBeTrusted(@TempDir Path folder) throws Exception {
    var file = folder.resolve("server.p12");
    var keytool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-keyalg",
            "EC",
            "-alias",
            "server",
            "-dname",
            "CN=registry",
            "-ext",
            "san=ip:127.0.0.1",
            "-storepass",
            "secret",
            "-keystore",
            file.toString());
    assertThat(keytool.start().waitFor()).isZero();
    var store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    var certificate =
        Base64.getMimeEncoder().encodeToString(store.getCertificate("server").getEncoded());
    secrets.put(
        "ca", "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----");

    try (var secured = new RecordedRegistry(server)) {
      use(secured.settings(), PATIENT);
      assertThat(failureOf(1)).hasMessageContaining("spec.schemaRegistry.trustedCertificates");

      use(
          new Registry(secured.url(), null, null, null, List.of("ca"), FormatSettings.Mapping.V1),
          PATIENT);
      assertThat(cache.byId(1).type()).isEqualTo("AVRO");
    }
  }

  @Test
  void aSchemaThatIsInvalidOrTooLargeIsNoOutage() {
    Map.of(
            registry.add("AVRO", "{"), "cannot be used",
            registry.add("PROTOBUF", "message M { optional Missing f = 1; }"), "Missing",
            registry.add("THRIFT", ""), "THRIFT is unknown",
            registry.add("AVRO", " ".repeat(3 << 20)), "exceeds the limit of 2 MiB")
        .forEach(
            (id, reason) ->
                assertThat(failureOf(id))
                    .matches(failure -> !failure.isOutage())
                    .hasMessageContaining(reason));
  }

  @Test
  void theCacheForgetsTheSchemasThatWereNotUsedForLongest() throws Exception {
    var large = "\"int\"" + " ".repeat(1 << 20);
    int unused = registry.add("AVRO", large);
    int used = registry.add("AVRO", large);
    cache.byId(unused);
    for (int i = 0; i < 5; i++) {
      cache.byId(used);
      cache.byId(registry.add("AVRO", large));
    }

    cache.byId(unused);

    assertThat(registry.requests())
        .containsOnlyOnce("GET /schemas/ids/" + used)
        .endsWith("GET /schemas/ids/" + unused);
  }
}
