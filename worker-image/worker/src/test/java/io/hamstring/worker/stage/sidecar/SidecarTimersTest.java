package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.support.Json;
import io.hamstring.worker.stage.sidecar.SortedRun.Event;
import io.hamstring.worker.stage.sidecar.TestSidecar.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the part of the protocol that the {@code timers} feature adds. */
class SidecarTimersTest {

  private static final String DROP = "'drops':[{'id':'$0','rule':'r'}]";
  private static final String DROP_TWO = "'drops':[{'id':'$0','rule':'r'},{'id':'$1','rule':'r'}]";
  private static final String SET = "'timers':[{'id':'$0','name':'t','timestamp':20}]";
  private static final String SET_TWO =
      "'timers':[{'id':'$0','name':'t','timestamp':20},{'id':'$0','name':'u','timestamp':21}]";
  private static final Event FIRST = new Event(0, 10, "a", "1");

  private TestSidecar sidecar;

  @BeforeEach
  void start() throws IOException {
    sidecar = new TestSidecar();
    sidecar.asksFor("repeated-keys, stop, timers");
  }

  @AfterEach
  void stop() {
    sidecar.close();
  }

  @Test
  void aDueTimerIsSentOnceWithItsKeysState() throws Exception {
    var run = run(Map.of());
    respond(DROP, SET, "'states':[{'id':'$0','value':7}]");
    run.process(FIRST).advanceTo(19);
    respond("'outputs':[{'key':'a','value':1,'sources':['$0']}]");

    run.advanceTo(20).advanceTo(99);

    assertThat(sidecar.requests()).hasSize(2);
    var request = parse(sidecar.requests().getLast());
    assertThat(request.has("records")).isFalse();
    assertThat(request.get("timers").toString().replace('"', '\''))
        .matches(
            "\\[\\{'id':'[^']+','uniqueId':'[^']+','timestamp':20,'name':'t','key':'a','state':7}]");
    assertThat(run.outputs()).containsExactly("a 20 1");
  }

  @Test
  void aRequestWithRecordsEndsBeforeAStoredTimer() throws Exception {
    var run = run(Map.of());
    respond(DROP, SET);
    run.process(FIRST);
    respond(DROP);

    run.process(new Event(1, 19, "b", "1"), new Event(2, 20, "c", "1"));

    assertThat(sidecar.requests())
        .map(request -> items(request).findValuesAsText("key"))
        .containsExactly(List.of("a"), List.of("b"), List.of("a"), List.of("c"));
  }

  @Test
  void aRecordMustNotOvertakeItsKeysNewTimer() throws Exception {
    var run = run(Map.of());
    respond(DROP_TWO, SET);

    assertThatThrownBy(() -> run.process(FIRST, new Event(1, 20, "a", "1")))
        .hasMessageContaining("it does not stop before in-0-1");
    assertThat(run.timers()).isEmpty();
  }

  @Test
  void aCancelledTimerMustNotFire() throws Exception {
    var run = run(Map.of());
    respond(DROP, SET_TWO);
    run.process(FIRST);
    respond(DROP_TWO, "'timers':[{'id':'$0','name':'u','timestamp':null}]");

    assertThatThrownBy(() -> run.advanceTo(30)).hasMessageContaining("it does not stop before");
    assertThat(run.timers()).containsExactly("t", "u");
  }

  @Test
  void outputsAreNumberedPerTimerEvenIfOneRecordHasSetBoth() throws Exception {
    var run = run(Map.of());
    respond(DROP, SET_TWO);
    run.process(FIRST);
    respond("'outputs':[{'sources':['$0']},{'sources':['$0']},{'sources':['$1']}]");

    assertThat(run.advanceTo(30).ordinals()).containsExactly(0, 1, 0);
  }

  @Test
  void aRejectedRecordSetsNoTimer() throws Exception {
    respond("'rejections':[{'id':'$0','reason':'r'}]", SET);

    assertThat(run(Map.of()).process(FIRST).timers()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'rejections':[{'id':'$0','reason':'r'}] | a timer cannot be rejected
          'outputs':[{'sources':['$0','$0']}]     | more than one source
          'drops':[]                              | is missing
          'drops':[{'id':'$0','rule':'r'}],'timers':[{'id':'$0','name':'u','timestamp':20}] | later
          """)
  void aTimerWithoutAValidResultStaysPending(String fields, String message) throws Exception {
    var run = run(Map.of());
    respond(DROP, SET);
    run.process(FIRST);
    respond(fields);

    assertThatThrownBy(() -> run.advanceTo(20)).hasMessageContaining(message);
    assertThat(run.timers()).containsExactly("t");
  }

  @Test
  void aTimerThatFitsInNoRequestStaysPending() throws Exception {
    var run = run(Map.of("maxRequestBytes", "1Ki"));
    respond(DROP, SET, "'states':[{'id':'$0','value':'%s'}]".formatted("x".repeat(1_024)));
    run.process(FIRST);

    assertThatThrownBy(() -> run.advanceTo(20))
        .hasMessageContaining("increase config.sidecar.maxRequestBytes");
    assertThat(run.timers()).containsExactly("t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          a | {'id':'$0','name':'t'}                 | has no timestamp
          a | {'id':'$0','name':'t','time':20}       | unknown field time
          a | {'id':'$0','timestamp':20}             | no text field name
          a | {'id':'$0','name':'t','timestamp':1.5} | not a whole number
          a | {'id':'x','name':'t','timestamp':20}   | not part of the request
            | {'id':'$0','name':'t','timestamp':20}  | has no key
          """)
  void aMalformedTimerIsRefused(String key, String timer, String message) throws Exception {
    var run = run(Map.of());
    respond(DROP, "'timers':[" + timer + "]");

    assertThatThrownBy(() -> run.process(new Event(0, 10, key, "1")))
        .isInstanceOf(InvalidResponseException.class)
        .hasMessageContaining(message);
  }

  @Test
  void timersRequireTheFeature() throws Exception {
    sidecar.asksFor("stop");
    var stage = stage(Map.of());
    respond(DROP, SET);

    assertThat(DueProcessor.of(stage)).isEmpty();
    assertThatThrownBy(() -> new SortedRun(stage).process(FIRST))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("list timers in the Hamstring-Features header");
  }

  @Test
  void aStoredTimerEndsARequestEvenAfterAResponseWithoutTheFeature() throws Exception {
    var stage = stage(Map.of());
    respond(DROP, SET);
    var state = new SortedRun(stage).process(FIRST).state();
    sidecar.asksFor("stop");
    await().until(() -> stage.unreadyReason().isEmpty());
    respond(DROP);
    var records = List.of(new Event(1, 19, "b", "1"), new Event(2, 20, "a", "1"));

    var part = stage.processUntilStopped(new Batch(FIRST.partition(), records), state, () -> false);

    assertThat(part.failure()).isNull();
    assertThat(part.records()).isOne();
  }

  private SortedRun run(Map<String, Object> settings) throws Exception {
    return new SortedRun(stage(settings));
  }

  private StatefulSidecarProcessor stage(Map<String, Object> further) {
    var settings = new HashMap<>(further);
    settings.put("state", true);
    var stage = new StatefulSidecarProcessor(sidecar.processor(settings, "out"));
    await().pollDelay(Duration.ZERO).until(() -> stage.unreadyReason().isEmpty());
    return stage;
  }

  /** Responds with these fields, in which $N is the ID of the request's Nth record or timer. */
  private void respond(String... fields) {
    sidecar.respondsBy(
        request -> {
          var body =
              "{'requestId':'%s',%s}".formatted(TestSidecar.id(request), String.join(",", fields));
          var ids = items(request).findValuesAsText("id");
          for (int i = 0; i < ids.size(); i++) {
            body = body.replace("$" + i, ids.get(i));
          }
          return new Response(200, body.replace('\'', '"'));
        });
  }

  private static JsonNode items(String request) {
    var json = parse(request);
    return json.get(json.has("records") ? "records" : "timers");
  }

  private static JsonNode parse(String request) {
    return Json.document(request.getBytes(UTF_8)).orElseThrow();
  }
}
