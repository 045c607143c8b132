package io.hamstring.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.event.KeyValuePair;

/** Checks the log format of the operator and of the workers. */
class LogFormatTest {

  @ParameterizedTest
  @CsvSource({
    "/logback-operator.xml, json",
    "/logback.xml, json",
    "/logback-operator.xml, text",
    "/logback.xml, text"
  })
  void messagesContainTheirArguments(String configuration, String format) throws Exception {
    var context = context(configuration, format);
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);

    var event =
        new LoggingEvent(
            "", root, Level.INFO, "{} of {} topics exist", null, new Object[] {2, "three"});
    event.addKeyValuePair(new KeyValuePair("pipeline", "dns"));
    var line = encoded(context, event);

    assertThat(line).contains("2 of three topics exist", "pipeline", "dns").doesNotContain("{} of");
    assertThat(line.startsWith("{")).isEqualTo(format.equals("json"));
    assertThat(root.getLevel()).isEqualTo(Level.DEBUG);
    // Without a listener, logback prints its own messages before the first line of the log.
    assertThat(context.getStatusManager().getCopyOfStatusListenerList()).isNotEmpty();
    context.stop();
  }

  @ParameterizedTest
  @CsvSource({
    "/logback-operator.xml, json",
    "/logback.xml, json",
    "/logback-operator.xml, text",
    "/logback.xml, text"
  })
  void aQuotedRecordCannotForgeALine(String configuration, String format) throws Exception {
    var context = context(configuration, format);
    var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    var record = "\u001b[31m\r\nforged";

    var text =
        encoded(
            context,
            new LoggingEvent(
                "", root, Level.WARN, record, new IllegalStateException(record), null));

    assertThat(text).contains("forged", "IllegalStateException").doesNotContain("\u001b", "\r");
    assertThat(text).endsWith("\n");
    assertThat(text.lines().skip(1)).allMatch(line -> line.startsWith("    "));
    context.stop();
  }

  private static LoggerContext context(String configuration, String format) throws Exception {
    var context = new LoggerContext();
    context.putProperty("HAMSTRING_LOG_FORMAT", format);
    context.putProperty("HAMSTRING_LOG_LEVEL", "DEBUG");
    context.setMDCAdapter(new LogbackMDCAdapter());
    var configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(LogFormatTest.class.getResource(configuration));
    return context;
  }

  private static String encoded(LoggerContext context, ILoggingEvent event) {
    Iterator<?> appenders = context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders();
    @SuppressWarnings("unchecked")
    var appender = (OutputStreamAppender<ILoggingEvent>) appenders.next();
    return new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8);
  }
}
