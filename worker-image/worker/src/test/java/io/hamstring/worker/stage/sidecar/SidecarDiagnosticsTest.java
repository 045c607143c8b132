package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hamstring.stage.Batch;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.TestRecords;
import io.hamstring.worker.stage.sidecar.TestSidecar.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the messages for common mistakes in custom sidecars. */
class SidecarDiagnosticsTest {

  private static final byte[] BINARY = {-1};
  private static final byte[] JSON = {'1'};

  private final Logger logger = (Logger) LoggerFactory.getLogger(getClass().getPackageName());
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private TestSidecar sidecar;
  private SidecarProcessor processor;

  @BeforeEach
  void start() throws IOException {
    sidecar = new TestSidecar();
    processor = sidecar.processor(Map.of(), "out");
    logger.setLevel(Level.WARN);
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.setLevel(null);
    logger.detachAppender(log);
    sidecar.close();
  }

  @Test
  void eachOmittedBase64FieldIsReportedOnceAndStillWrittenAsNull() throws Exception {
    process(JSON, BINARY, "");
    process(BINARY, BINARY, "");
    var output = process(BINARY, BINARY, "");

    assertThat(output.key()).isNull();
    assertThat(output.value()).isNull();
    assertThat(log.list)
        .map(ILoggingEvent::getFormattedMessage)
        .satisfiesExactly(
            first -> assertThat(first).contains("valueBase64", "tombstone", "in-3-0"),
            second -> assertThat(second).contains("keyBase64", "null key"));
  }

  @Test
  void aJsonValueThatIsConfiguredAsBase64IsReported() throws Exception {
    processor = sidecar.processor(Map.of("values", "base64"), "out");

    process(JSON, JSON, "");

    assertThat(log.list).singleElement().asString().contains("tombstone");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'key':null,'value':null,",
        "'keyBase64':null,'valueBase64':null,",
        "'key':'k','value':1,",
        "'keyBase64':'','valueBase64':'',"
      })
  void anExplicitFieldIsNotReported(String fields) throws Exception {
    process(BINARY, BINARY, fields);

    assertThat(log.list).isEmpty();
  }

  @Test
  void aSourceWithoutBase64IsNotReported() throws Exception {
    process(JSON, JSON, "");
    process(null, null, "");

    assertThat(log.list).isEmpty();
  }

  @Test
  void aSidecarThatRequestsBase64IsNotReportedEvenInItsFirstResponse() throws Exception {
    sidecar.asksFor("base64");

    process(BINARY, BINARY, "");
    process(BINARY, BINARY, "");

    assertThat(log.list).isEmpty();
  }

  @Test
  void status413ReportsTheRequestSizeInsteadOfAnErrorPage() {
    sidecar.respondsBy(request -> new Response(413, "<!DOCTYPE html>\n<html>Too large</html>"));
    var stateful = new StatefulSidecarProcessor(sidecar.processor(Map.of("state", true), "out"));

    assertThatThrownBy(() -> stateful.process(batchAt(0, "\"ä\""), StateSnapshot.EMPTY))
        .isInstanceOf(RecordRejectedException.class)
        .hasMessageContaining(
            sidecar.requests().get(0).getBytes(UTF_8).length + " bytes including state")
        .hasMessageContaining("increase the body size limit")
        .hasMessageNotContaining("html");
  }

  @Test
  void status413KeepsAPlainTextReason() {
    sidecar.respondsBy(request -> new Response(413, "too many items"));

    assertThatThrownBy(() -> processor.process(batchAt(0, "1"), null))
        .hasMessageContaining("too many items")
        .hasMessageNotContaining("state");
  }

  private OutputRecord process(byte[] key, byte[] value, String outputFields) throws Exception {
    var response = "{'requestId':'%s','outputs':[{%s'sources':['in-3-0']}]}";
    sidecar.respondsWith(id -> response.formatted(id, outputFields).replace('\'', '"'));
    var record = TestRecords.record(0, key, value);
    return processor.process(new Batch(record.partition(), List.of(record)), null).outputs().get(0);
  }
}
