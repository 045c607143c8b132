package io.hamstring.bench.candidate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.ThisBuild;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.workload.Merchants;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/** The ways to add a merchant's category to each order, with one processing thread each. */
public record LookupCandidates(Merchants merchants, ClientSettings clients) {

  public static final String TABLE = "table";
  public static final String HASH_MAP = "hash-map";

  private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  /** The library with a lookup table. */
  public Candidate table() {
    return new LibraryCandidate(
        TABLE,
        (builder, _) ->
            builder.lookupTable(TABLE, merchants.topic()).start(new WithTable(merchants)));
  }

  /** The same stage with a map that is filled before the start, and never updated. */
  public Candidate hashMap() {
    return new LibraryCandidate(
        HASH_MAP,
        (builder, _) -> {
          var rows = new HashMap<String, String>();
          for (int order = 0; order < merchants.rows(); order++) {
            var row = merchants.rowFor(order);
            rows.put(new String(row.key(), UTF_8), new String(row.value(), UTF_8));
          }
          return builder.start((record, output) -> enrich(merchants, record, rows::get, output));
        });
  }

  /** The stage of {@link #table} in a worker process that waits for these feeders. */
  public Candidate worker(String name, List<Feeder> feeders) {
    return new JavaWorker(name, new WorkerTable(merchants, feeders));
  }

  /** A Python stage, whose worker waits for these feeders. */
  public Candidate python(String name, PythonSidecar.Stage stage, List<Feeder> feeders) {
    var table = new WorkerTable(merchants, feeders);
    return new PythonSidecar(name, stage, ThisBuild.checkout(), WorkerJvm.DEFAULT_POD, table);
  }

  /** Kafka Streams with an in-memory {@code GlobalKTable}. It also parses each order only once. */
  public StreamsCandidate streams() {
    StreamsCandidate.Step join =
        (builder, input) ->
            input
                .mapValues(Merchants::parse)
                .leftJoin(
                    builder.globalTable(
                        merchants.topic(),
                        Consumed.with(Serdes.String(), Serdes.String()),
                        Materialized.<String, String>as(Stores.inMemoryKeyValueStore(TABLE))
                            .withCachingDisabled()),
                    (_, order) -> merchants.keyFor(order),
                    (order, category) -> Merchants.withCategory(order, category));
    return new StreamsCandidate(StreamsCandidate.PREFIX + 1, 1, COMMIT_INTERVAL, join, clients);
  }

  private static void enrich(
      Merchants merchants, InputRecord record, UnaryOperator<String> lookup, RecordOutput output) {
    var order = Merchants.parse(record.value());
    output.send(record.key(), Merchants.withCategory(order, lookup.apply(merchants.keyFor(order))));
  }

  private record JavaWorker(String name, WorkerTable table) implements Candidate {

    @Override
    public boolean runsInThisJvm() {
      return false;
    }

    @Override
    public RunningTask start(CopyTask task) throws IOException {
      var stage =
          StageSettings.custom(
              WithTable.class, task.group(), task.inputTopic(), task.outputTopic());
      var worker = table.startWorker(WorkerJvm.DEFAULT_POD, task, stage);
      return () -> {
        try (worker) {
          worker.stop();
        }
      };
    }
  }

  /** The stage with a lookup table. */
  public static final class WithTable implements RecordProcessor {

    private final Merchants merchants;
    private LookupTable table;

    /** Creates the stage of a worker process. */
    public WithTable() {
      this(new Merchants(TABLE, Integer.parseInt(System.getenv(WorkerTable.ROWS))));
    }

    WithTable(Merchants merchants) {
      this.merchants = merchants;
    }

    @Override
    public void init(StageContext context, LookupTables tables) {
      table = tables.get(TABLE);
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {
      enrich(merchants, record, table::getText, output);
    }
  }
}
