package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader of a lookup table's partition freezes, so its connections stay open and silent. The
 * workers' request timeouts are longer than the test, so only the election can end their wait.
 */
@Tag("nightly")
class TableLeaderChangeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration NEVER = Duration.ofMinutes(30);
  private static final Partition TABLE = new Partition("table", 0);
  private static final int SURVIVOR = 1;
  private static final int FROZEN = 2;

  @TempDir private Path folder;

  private BrokerCluster cluster;

  private static final class Lookup implements RecordProcessor {
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private LookupTable table;

    @Override
    public void init(StageContext context, LookupTables tables) {
      table = tables.get("table");
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {
      seen.add(table.getText(record.text()));
    }

    String next() throws InterruptedException {
      return seen.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void busyAndIdleWorkersFollowTheNewLeader() throws Exception {
    var options =
        BrokerOptions.forTests(folder.resolve("brokers"))
            .with("offsets.topic.num.partitions", "1")
            .with("transaction.state.log.num.partitions", "1")
            .with("broker.session.timeout.ms", "4000")
            .with("broker.heartbeat.interval.ms", "500");
    var busy = new Lookup();
    var idle = new Lookup();
    try (var brokers = BrokerCluster.start(options, 2, 1)) {
      cluster = brokers;
      createTopics();
      writeRow("old");
      try (var input = newProducer();
          var busyWorker = start("busy", busy);
          var idleWorker = start("idle", idle)) {
        write(input, "busy", "old");
        write(input, "idle", "old");
        busyWorker.awaitRecordsIn(1);
        idleWorker.awaitRecordsIn(1);
        assertThat(List.of(busy.next(), idle.next())).containsOnly("old");

        cluster.node(FROZEN).pause();
        try {
          write(input, "busy", "old");
          await().atMost(TIMEOUT).until(() -> leader() == SURVIVOR);
          assertThat(busy.next()).as("the record that waited for the election").isEqualTo("old");
          writeRow("new");
          write(input, "busy", "new");
          write(input, "idle", "new");

          assertThat(busy.next()).as("the busy worker's next record").isEqualTo("new");
          assertThat(idle.next()).as("the idle worker's record").isEqualTo("new");
        } finally {
          cluster.node(FROZEN).kill();
        }
      }
    }
  }

  private void createTopics() throws Exception {
    try (var admin = Admin.create(ofSurvivor())) {
      var others =
          Stream.of("__transaction_state", "__consumer_offsets", "busy", "idle")
              .map(name -> new NewTopic(name, Map.of(0, List.of(SURVIVOR))));
      var table = new NewTopic(TABLE.topic(), Map.of(0, List.of(FROZEN, SURVIVOR)));
      admin.createTopics(Stream.concat(others, Stream.of(table)).toList()).all().get();
    }
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> leader() == FROZEN);
  }

  private RunningWorker start(String name, Lookup processor) throws IOException {
    var usual = Timeouts.DEFAULT;
    var settings =
        new WorkerSettingsBuilder()
            .bootstrapServers(cluster.bootstrapServers())
            .group(name)
            .inputs(List.of(name))
            .lookupTable("table", TABLE.topic())
            .consumerConfig(Map.of("request.timeout.ms", Long.toString(NEVER.toMillis())))
            .timeouts(
                new Timeouts(
                    NEVER.multipliedBy(2),
                    usual.session(),
                    usual.transaction(),
                    NEVER,
                    usual.message(),
                    usual.commitRetry(),
                    usual.shutdown()))
            .build();
    return new RunningWorker(settings, name, folder.resolve(name), processor);
  }

  /** Uses a direct connection, because an admin client could ask the frozen broker. */
  private int leader() {
    var address = cluster.node(SURVIVOR).bootstrapServers().split(":");
    var survivor = new Node(SURVIVOR, address[0], Integer.parseInt(address[1]));
    try (var connection = new BrokerConnection(ofSurvivor(), survivor, TIMEOUT)) {
      return connection.view(Set.of(TABLE.topic())).leaders().get(TABLE).broker();
    }
  }

  private Map<String, Object> ofSurvivor() {
    return Map.of("bootstrap.servers", cluster.node(SURVIVOR).bootstrapServers());
  }

  private Producer<String, String> newProducer() {
    return new KafkaProducer<>(ofSurvivor(), new StringSerializer(), new StringSerializer());
  }

  private void writeRow(String text) throws Exception {
    try (var producer = newProducer()) {
      write(producer, TABLE.topic(), text);
    }
  }

  private static void write(Producer<String, String> producer, String topic, String text)
      throws Exception {
    producer.send(new ProducerRecord<>(topic, text, text)).get();
  }
}
