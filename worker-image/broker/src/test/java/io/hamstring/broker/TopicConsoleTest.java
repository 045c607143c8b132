package io.hamstring.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.broker.TopicConsole.Format;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster-test.sh} runs the same commands in the broker's image. */
@Tag("nightly")
class TopicConsoleTest {

  private final List<String> notes = new ArrayList<>();

  @TempDir private Path folder;

  @Test
  void linesComeBackUnchangedAndMistakesAreExplained() throws Exception {
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic("lines", 1, (short) 1))).all().get();
      var console = new TopicConsole(broker.bootstrapServers(), "lines", Format.LINES);
      var misspelled = new TopicConsole(broker.bootstrapServers(), "line", Format.LINES);
      var shown = new ByteArrayOutputStream();

      assertThatThrownBy(() -> console.show(shown, Duration.ofSeconds(1)))
          .hasMessageContaining("has no committed record");
      assertThatThrownBy(() -> console.send(input(""), notes::add)).hasMessageContaining("-i");
      assertThatThrownBy(() -> console.send(input("x".repeat(2_000_000)), notes::add))
          .hasMessageStartingWith("not all lines were sent");
      assertThatThrownBy(() -> misspelled.send(input("a"), notes::add))
          .hasMessageStartingWith("there is no topic line, only [lines]");
      assertThat(console.send(input("bücher\r\n\n{\"a\": 1}"), notes::add)).isEqualTo(2);
      console.show(shown, Duration.ofMinutes(1));

      assertThat(shown.toString(UTF_8)).isEqualTo("bücher\n{\"a\": 1}\n");
      assertThat(notes).isEmpty();
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      var records = new TopicConsole(broker.bootstrapServers(), "orders", Format.RECORDS);
      var order =
          "{\"key\":\"ü\",\"valueBase64\":\"/w==\",\"headers\":{\"a\":\"b\"},\"timestamp\":7";
      shown.reset();

      assertThatThrownBy(() -> records.send(input(order + "}\nplain"), notes::add))
          .hasMessageStartingWith("1 records were sent, but the next line is invalid");
      records.show(shown, Duration.ofMinutes(1));
      console.send(input("{\"key\": \"a\", \"value\": 1}"), notes::add);

      assertThat(shown.toString(UTF_8)).isEqualTo(order + ",\"partition\":0,\"offset\":0}\n");
      assertThat(notes).singleElement().asString().endsWith("add --format records");
    }
  }

  private static InputStream input(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }
}
