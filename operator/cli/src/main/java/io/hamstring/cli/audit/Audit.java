package io.hamstring.cli.audit;

import static io.hamstring.cli.watch.CommittedReader.header;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.ClickHouseServer;
import io.hamstring.cli.audit.AuditReport.DetectionQuality;
import io.hamstring.cli.audit.AuditReport.MonitoringRows;
import io.hamstring.cli.audit.AuditReport.StageResult;
import io.hamstring.cli.traffic.DnsTraffic;
import io.hamstring.cli.view.AlertView;
import io.hamstring.cli.watch.CommittedReader;
import io.hamstring.cli.watch.KafkaConnection;
import io.hamstring.cli.watch.PipelineSettings;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.records.AuditRecord;
import io.hamstring.contract.records.DeadLetterHeaders;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.records.TimerOutputId;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.StateLoader;
import io.hamstring.time.SortBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/**
 * Checks for each stage that every input record was processed exactly once, based on the committed
 * records of all topics. Records may be added in any order. Not thread-safe.
 *
 * <p>An output counts for the stage in its header. Without this header, it counts for the first
 * stage that reads and writes the right topics and has not written this output yet. A dead-lettered
 * record counts when it is found on the dead-letter topic, and a record that a sort holds when it
 * is found in that stage's changelog.
 */
public final class Audit {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<StageAudit> stages;
  private final AuditScope scope;
  private final Map<String, Long> consumedByTopic = new HashMap<>();

  Audit(Collection<Stage> stages, AuditScope scope) {
    this.stages = stages.stream().map(stage -> new StageAudit(stage, scope.start())).toList();
    this.scope = scope;
  }

  /**
   * What a run did.
   *
   * @param acknowledged number of input records that the broker acknowledged
   * @param duration from the first record to the end
   * @param seed of the generated traffic, or null for other input
   * @param killed workers that were killed on request
   */
  public record Run(long acknowledged, Duration duration, Long seed, List<String> killed) {}

  /**
   * Reads every topic of a pipeline and reports lost and duplicated records.
   *
   * @param sink the run's ClickHouse server, or null
   * @throws IOException if a topic cannot be read to its end
   */
  public static AuditReport report(
      String bootstrapServers, PipelineSettings settings, Run run, ClickHouseServer sink)
      throws IOException {
    var kafka = KafkaConnection.plaintext(bootstrapServers);
    return report(kafka, kafka, settings, AuditScope.EVERYTHING, run, sink);
  }

  /**
   * The same for the records of a scope.
   *
   * @param asWorker the connection that is allowed to read changelogs
   */
  public static AuditReport report(
      KafkaConnection kafka,
      KafkaConnection asWorker,
      PipelineSettings settings,
      AuditScope scope,
      Run run,
      ClickHouseServer sink)
      throws IOException {
    var audit = new Audit(settings.stages(), scope);
    audit.readTopics(kafka, settings.auditTopic());
    audit.readStores(asWorker);
    long input =
        settings.inputTopics().stream()
            .mapToLong(topic -> audit.consumedByTopic.getOrDefault(topic, 0L))
            .sum();
    // An incident has one alert, which is written again with each update.
    var incidents = new HashSet<String>();
    var clients = new HashSet<String>();
    read(
        kafka,
        settings.alertTopics(),
        scope.start().ends(),
        record ->
            AlertView.of(record.value())
                .ifPresent(
                    alert -> {
                      incidents.add(alert.id());
                      clients.add(alert.client());
                    }));
    var planted =
        run.seed() == null || !settings.has(StageType.DETECTOR)
            ? null
            : new DnsTraffic(run.seed()).planted();
    return new AuditReport(
        scope.isShared() ? Math.max(input, run.acknowledged()) : run.acknowledged(),
        run.duration().toMillis() / 1_000.0,
        Math.max(0, run.acknowledged() - input),
        incidents.size(),
        run.seed(),
        run.killed(),
        planted == null ? null : DetectionQuality.of(planted, clients),
        planted,
        audit.results(),
        sink == null ? null : monitoringRows(kafka, settings, sink));
  }

  private static MonitoringRows monitoringRows(
      KafkaConnection kafka, PipelineSettings settings, ClickHouseServer sink) throws IOException {
    var deadLetterTopics =
        settings.stages().stream()
            .filter(stage -> stage.type() == StageType.MONITORING)
            .map(stage -> stage.onPoison().deadLetterTopic())
            .filter(Objects::nonNull)
            .toList();
    return new MonitoringRows(
        count(kafka, MonitoringTopics.all()) - count(kafka, deadLetterTopics),
        countRows(sink),
        MonitoringTopics.tables().stream()
            .mapToLong(
                table -> Long.parseLong(sink.query("SELECT count() FROM hamstring." + table)))
            .sum());
  }

  /** All monitoring rows, including duplicates; 0 while the server does not answer. */
  public static long countRows(ClickHouseServer sink) {
    try {
      return Long.parseLong(
          sink.query(
              "SELECT sum(rows) FROM system.parts"
                  + " WHERE active AND database = 'hamstring' AND table LIKE '%_rows'"));
    } catch (RuntimeException unavailable) {
      return 0;
    }
  }

  private static long count(KafkaConnection kafka, Collection<String> topics) throws IOException {
    return read(kafka, topics, Map.of(), record -> {});
  }

  private static long read(
      KafkaConnection kafka,
      Collection<String> topics,
      Map<TopicPartition, Long> firstOffsets,
      Consumer<ConsumerRecord<byte[], byte[]>> receiver)
      throws IOException {
    try (var reader = new CommittedReader(kafka, topics, firstOffsets)) {
      return reader.readToEnd(receiver);
    }
  }

  /** Adds every committed record of the pipeline's topics. */
  void readTopics(KafkaConnection kafka, String auditTopic) throws IOException {
    var topics = new TreeSet<String>();
    var deadLetterTopics = new TreeSet<String>();
    for (var stage : stages) {
      topics.addAll(stage.stage.inputs());
      topics.addAll(stage.outputs);
      Optional.ofNullable(stage.stage.onPoison().deadLetterTopic())
          .ifPresent(deadLetterTopics::add);
    }
    topics.remove(auditTopic);
    var start = scope.start();
    read(kafka, topics, start.firstOffsets(), this::addRecord);
    read(kafka, deadLetterTopics, start.ends(), this::addDeadLetter);
    read(kafka, List.of(auditTopic), start.ends(), record -> addAuditRecord(auditRecord(record)));
  }

  /** Adds the records that each sort still holds, and the pending timers of its readers. */
  private void readStores(KafkaConnection kafka) throws IOException {
    for (var owner : stages.stream().filter(stage -> stage.isSort() || readsSort(stage)).toList()) {
      for (var input : owner.stage.inputs()) {
        var stores = new HashMap<Integer, StateLoader>();
        read(
            kafka,
            List.of(ChangelogTopics.name(owner.stage.group(), input)),
            Map.of(),
            record ->
                stores
                    .computeIfAbsent(record.partition(), _ -> new StateLoader())
                    .add(new StateSnapshot.Change(record.key(), record.value())));
        stores.forEach(
            (partition, store) -> {
              if (owner.isSort()) {
                addHeld(
                    owner.stage.name(),
                    new TopicPartition(input, partition),
                    SortBuffer.offsets(store.snapshot()));
              } else {
                owner.timers.addPending(store.snapshot());
              }
            });
      }
    }
  }

  private boolean readsSort(StageAudit reader) {
    return stages.stream()
        .filter(StageAudit::isSort)
        .flatMap(sort -> sort.outputs.stream())
        .anyMatch(reader::reads);
  }

  void addHeld(String sort, TopicPartition input, long... offsets) {
    stages.stream()
        .filter(stage -> stage.stage.name().equals(sort))
        .forEach(stage -> stage.addHeld(input, offsets));
  }

  private static AuditRecord auditRecord(ConsumerRecord<byte[], byte[]> record) {
    try {
      return JSON.readValue(record.value(), AuditRecord.class);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read the audit topic record at offset " + record.offset(), e);
    }
  }

  void addRecord(ConsumerRecord<byte[], byte[]> record) {
    var partition = new TopicPartition(record.topic(), record.partition());
    var readers =
        stages.stream()
            .filter(stage -> stage.reads(record.topic()))
            .filter(stage -> scope.wasConsumed(stage.stage.name(), partition, record.offset()))
            .toList();
    readers.forEach(stage -> stage.addInput(record));
    if (!readers.isEmpty()) {
      consumedByTopic.merge(record.topic(), 1L, Long::sum);
    }
    var writers = stages.stream().filter(stage -> stage.writes(record.topic())).toList();
    if (writers.isEmpty() || record.offset() < scope.start().end(partition)) {
      return;
    }
    var id = header(record, SourceRecordIds.HEADER);
    var sources = sources(id);
    var timer =
        Optional.ofNullable(id).filter(_ -> sources.isEmpty()).flatMap(TimerOutputId::parse);
    var input = sources.map(SourceRecordIds::topic).or(() -> timer.map(TimerOutputId::topic));
    var stageHeader = header(record, SourceRecordIds.STAGE_HEADER);
    var candidates =
        writers.stream()
            .filter(stage -> input.filter(stage::reads).isPresent())
            .filter(stage -> stageHeader == null || stage.stage.name().equals(stageHeader))
            .toList();
    if (candidates.isEmpty()) {
      if (!scope.isShared()) {
        writers.get(0).addUntracedOutput(record);
      }
      return;
    }
    if (timer.isPresent()) {
      candidates.getFirst().addTimerOutput(timer.get());
      return;
    }
    var writer =
        candidates.stream()
            .filter(stage -> stage.isNew(sources.get()))
            .findFirst()
            .orElse(candidates.get(0));
    writer.addOutput(record.topic(), sources.get());
    if (writer.isSort() && StageAudit.isMarkedLate(record)) {
      writer.addMarkedOutput(sources.get());
    }
    if (hasOwnLookBack(record)) {
      sources(header(record, SourceRecordIds.LOOK_BACK_HEADER)).ifPresent(writer::addLookBack);
    }
  }

  /** A look-back header before the last record ID was copied from the stage's input. */
  private static boolean hasOwnLookBack(ConsumerRecord<?, ?> record) {
    var names = Stream.of(record.headers().toArray()).map(Header::key).toList();
    return names.lastIndexOf(SourceRecordIds.LOOK_BACK_HEADER)
        > names.lastIndexOf(SourceRecordIds.HEADER);
  }

  private static Optional<SourceRecordIds> sources(String header) {
    try {
      return Optional.ofNullable(header).map(SourceRecordIds::parse);
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  void addAuditRecord(AuditRecord record) {
    var sources = SourceRecordIds.parse(record.sources());
    if (isOfAnotherPipeline(record.stage(), sources.topic())) {
      return;
    }
    stages.stream()
        .filter(stage -> stage.stage.name().equals(record.stage()))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the audit topic contains the unknown stage '" + record.stage() + "'"))
        .addAuditRecord(record, sources);
  }

  /** Adds a record of a dead-letter topic. Ignores records that no stage wrote. */
  void addDeadLetter(ConsumerRecord<byte[], byte[]> record) {
    var name = header(record, DeadLetterHeaders.STAGE);
    if (isOfAnotherPipeline(name, header(record, DeadLetterHeaders.TOPIC))) {
      return;
    }
    for (var stage : stages) {
      if (stage.stage.name().equals(name)
          && record.topic().equals(stage.stage.onPoison().deadLetterTopic())) {
        stage.addDeadLetter(
            header(record, DeadLetterHeaders.TOPIC),
            Integer.parseInt(header(record, DeadLetterHeaders.PARTITION)),
            Long.parseLong(header(record, DeadLetterHeaders.OFFSET)),
            header(record, DeadLetterHeaders.PREFIX + "message"));
      }
    }
  }

  private boolean isOfAnotherPipeline(String stageName, String input) {
    return scope.isShared()
        && stages.stream()
            .noneMatch(
                stage ->
                    stage.stage.name().equals(stageName) && input != null && stage.reads(input));
  }

  List<StageResult> results() {
    return stages.stream().map(StageAudit::result).toList();
  }
}
