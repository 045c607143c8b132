package io.hamstring.dns.alerter;

import static io.hamstring.support.TestRecords.batch;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestStageSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookClientTest {

  private static final String ALERT = "{\"src_ip\":\"10.0.0.1\"}";
  private static final String FIRST = DeterministicId.of("in-3-100", "alert");
  private static final String SECOND = DeterministicId.of("in-3-101", "alert");

  private final ConcurrentLinkedQueue<String> posts = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<String> authorizations = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Integer> answers = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch never = new CountDownLatch(1);
  @TempDir private Path folder;
  private HttpServer receiver;

  @BeforeEach
  void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.setExecutor(threads);
    receiver.createContext("/", this::receive);
    receiver.start();
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    receiver.stop(0);
  }

  @Test
  void anAlertIsPostedWithItsId() throws Exception {
    var result = alerter().process(batch(ALERT), null);

    assertThat(posts)
        .containsExactly(FIRST + " {\"src_ip\":\"10.0.0.1\",\"alert_id\":\"" + FIRST + "\"}");
    assertThat(result.recordsWithoutOutput())
        .singleElement()
        .matches(record -> record.outcome() == RecordOutcome.DELIVERED);
    assertThat(alerter().writesOutsideKafka()).isTrue();
  }

  @Test
  void anUnavailableWebhookDelaysTheBatchWithoutRepeatingDeliveredAlerts() throws Exception {
    var alerter = alerter();
    answers.addAll(List.of(200, 503));

    assertThatThrownBy(() -> alerter.process(batch(ALERT, ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("returned status 503");
    assertThat(alerter.process(batch(ALERT, ALERT), null).recordsWithoutOutput()).hasSize(2);

    assertThat(posts.stream().map(post -> post.split(" ")[0]))
        .containsExactly(FIRST, SECOND, SECOND);
  }

  @Test
  void anotherProcessPostsTheSameAlertUnderTheSameId() throws Exception {
    alerter().process(batch(ALERT), null);
    alerter().process(batch(ALERT), null);

    assertThat(posts).hasSize(2).allMatch(post -> post.startsWith(FIRST));
  }

  @Test
  void anAlertThatTheWebhookRejectsDoesNotAffectOthers() throws Exception {
    answers.add(422);

    var result = alerter().process(batch(ALERT, ALERT), null);

    assertThat(result.rejectedRecords())
        .singleElement()
        .matches(
            rejectedRecord ->
                rejectedRecord.reason().equals("the webhook rejected the alert: 422"));
    assertThat(result.recordsWithoutOutput()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 401, 404, 408, 429, 500})
  void otherStatusCodesDoNotRejectTheAlert(int status) {
    answers.add(status);

    assertThatThrownBy(() -> alerter().process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class);
  }

  @Test
  void aWebhookThatDoesNotRespondTimesOut() {
    answers.add(0);

    assertThatThrownBy(() -> alerter().process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("did not respond within 2000 ms");
  }

  @Test
  void theAuthorizationIsReadAgainForEachAlert() throws Exception {
    var file = Files.writeString(folder.resolve("webhook-authorization"), "Splunk old\n");
    var alerter = alerter(Map.of("authorizationFile", file.toString(), "format", "splunk"));
    answers.add(401);

    assertThatThrownBy(() -> alerter.process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("refused the credentials with status 401; correct the Secret");
    Files.writeString(file, "Splunk new");
    alerter.process(batch(ALERT), null);

    assertThat(authorizations).containsExactly("Splunk old", "Splunk new");
    assertThat(posts.poll()).contains("{\"sourcetype\":\"hamstring:alert\",", "\"event\":{");
  }

  @Test
  void aUrlInASecretFileNeverAppearsInAMessage() throws Exception {
    var file = Files.writeString(folder.resolve("webhook-url"), "hooks.example/secret");
    var alerter =
        TestStageSettings.processor(
            StageType.ALERTER, Map.of("webhook", Map.of("urlFile", file.toString())));

    assertThatThrownBy(() -> alerter.process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("does not contain a URL")
        .satisfies(exception -> assertThat(exception.getMessage()).doesNotContain("secret"));
  }

  @Test
  void errorMessagesDoNotContainSecretsFromTheUrl() {
    var alerter = alerter();
    stop();

    assertThatThrownBy(() -> alerter.process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .satisfies(exception -> assertThat(exception.getMessage()).doesNotContain("token"));
  }

  @Test
  void theNumberOfRememberedIdsIsLimited() {
    var ids = WebhookClient.latestIds(2);
    List.of("a", "b", "b", "c").forEach(ids::add);

    assertThat(ids).containsExactly("b", "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ftp://host/x", "host/x", "http://", "not a url"})
  void invalidUrlsAreRejected(String url) {
    assertThatThrownBy(
            () ->
                TestStageSettings.processor(
                    StageType.ALERTER, Map.of("webhook", Map.of("url", url))))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContaining("config.webhook.url");
  }

  private StageProcessor<Object> alerter() {
    return alerter(Map.of());
  }

  private StageProcessor<Object> alerter(Map<String, Object> more) {
    var url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/alerts?token=secret";
    var webhook = new HashMap<String, Object>(more);
    webhook.putAll(Map.of("url", url, "timeout", "2s"));
    return TestStageSettings.processor(StageType.ALERTER, Map.of("webhook", webhook));
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var authorization = exchange.getRequestHeaders().getFirst("Authorization");
      if (authorization != null) {
        authorizations.add(authorization);
      }
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      posts.add(exchange.getRequestHeaders().getFirst("Idempotency-Key") + " " + body);
      var status = answers.poll();
      if (status != null && status == 0) {
        never.await();
      }
      exchange.sendResponseHeaders(status == null ? 200 : status, -1);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
