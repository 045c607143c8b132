package io.hamstring.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hamstring.operator.status.EventRecorder;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ForbiddenEventsTest {

  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092'}
      stages: [{name: alerter, type: alerter, inputs: {topics: [in]}}]
      """;

  @Test
  void logWarnsWithTheAnswerOfKubernetes() {
    var logger = (Logger) LoggerFactory.getLogger(EventRecorder.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    try (var api = new MockApiServer()) {
      api.apply("p", SPEC);
      api.dispatcher.failNext("POST", "/events", 403, "\"message\":\"events is forbidden\"", 1);

      new EventRecorder(api.client, Clock.systemUTC()).inputCreated(api.pipeline("p"), "in");
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .filteredOn(line -> line.getLevel() == Level.WARN)
        .extracting(ILoggingEvent::getFormattedMessage)
        .singleElement()
        .asString()
        .contains("cannot create the Event", "events is forbidden");
  }
}
