package io.hamstring.worker.stage.sidecar;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.TimerRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Sends batches to a sidecar container over HTTP, which can process them in any programming
 * language. One call is one request; the recovery core decides what follows a failure.
 */
public final class SidecarProcessor implements StageProcessor<Void> {

  /** A request that takes this long hides the cost of its round trip. */
  private static final Duration TARGET_BATCH_TIME = Duration.ofMillis(50);

  /** A sidecar can become this many times slower before a grown request is too late. */
  private static final int TIMEOUT_RESERVE = 100;

  private static final int MAX_TIMERS = 2_000;

  /** A sidecar that cannot stop early has to process all timers of a request within its timeout. */
  private static final int MAX_TIMERS_WITHOUT_STOP = 50;

  private final SidecarSettings settings;
  private final String stage;
  private final List<String> topics;
  private final boolean rejectDataErrors;
  private final Destinations destinations;
  private final SidecarClient client;

  /** Null for a stage without lookup tables. */
  private final TableServer tables;

  private final AtomicLong requests = new AtomicLong();

  /**
   * @param stage the stage's name, which is part of each request
   */
  public SidecarProcessor(SidecarSettings settings, String stage, List<String> topics) {
    this(settings, stage, topics, false, List.of());
  }

  /** With {@code rejectDataErrors}, the sidecar is asked to reject a record that causes one. */
  public SidecarProcessor(
      SidecarSettings settings,
      String stage,
      List<String> topics,
      boolean rejectDataErrors,
      List<LookupTable> tables) {
    this.tables = tables.isEmpty() ? null : new TableServer(tables);
    this.rejectDataErrors = rejectDataErrors;
    this.settings = settings;
    this.stage = stage;
    this.topics = topics;
    this.destinations = Destinations.of(topics);
    this.client = new SidecarClient(settings);
  }

  @Override
  public Result<Void> process(Batch batch, Void state) throws Exception {
    return sendAll(batch, null);
  }

  @Override
  public PartialResult<Void> processUntilStopped(
      Batch batch, Void state, BooleanSupplier shouldStop) throws InterruptedException {
    return sendFirst(batch, null);
  }

  /** For callers that need the whole batch; the worker is not one of them. */
  Result<Void> sendAll(Batch batch, StateStore store) throws Exception {
    var outputs = new ArrayList<OutputRecord>();
    var dropped = new ArrayList<RecordWithoutOutput>();
    var rejected = new ArrayList<RejectedRecord>();
    var rest = batch.records();
    while (!rest.isEmpty()) {
      var part = sendFirst(new Batch(batch.partition(), rest), store);
      if (part.failure() != null) {
        throw part.failure();
      }
      outputs.addAll(part.result().outputs());
      dropped.addAll(part.result().recordsWithoutOutput());
      rejected.addAll(part.result().rejectedRecords());
      rest = rest.subList(part.records(), rest.size());
    }
    return new Result<>(outputs, dropped, rejected, null);
  }

  /**
   * Sends the records that fit into one request. A record that is too large for any request is
   * rejected.
   *
   * @param store null if the stage has no state; it must be discarded if no record has a result
   */
  PartialResult<Void> sendFirst(Batch batch, StateStore store) throws InterruptedException {
    return send(batch.partition(), batch.records(), store, client.features());
  }

  /** Whether the sidecar's latest response has announced timers. */
  boolean hasTimers() {
    return client.features().contains(Feature.TIMERS);
  }

  /**
   * Sends the timers that fit into one request, and returns the outputs of those before the first
   * failure. The store must be discarded if this throws.
   */
  List<OutputRecord> fire(List<TimerRecord> due, StateStore store) throws Exception {
    var features = client.features();
    if (!features.contains(Feature.TIMERS)) {
      throw new ProcessorUnavailableException("the sidecar no longer announces timers", null);
    }
    int limit = features.contains(Feature.STOP) ? MAX_TIMERS : MAX_TIMERS_WITHOUT_STOP;
    var first = due.subList(0, Math.min(due.size(), limit));
    var part = send(due.getFirst().partition(), first, store, features);
    if (part.records() == 0) {
      throw part.failure();
    }
    return numberedPerTimer(part.result().outputs());
  }

  /**
   * Timers can share an offset, by which a {@link Result.Builder} numbers outputs. The ordinals
   * would then depend on where a request ends.
   */
  private static List<OutputRecord> numberedPerTimer(List<OutputRecord> outputs) {
    var counts = new IdentityHashMap<InputRecord, Integer>();
    var numbered = new ArrayList<OutputRecord>(outputs.size());
    for (var out : outputs) {
      int ordinal = counts.merge(out.source(), 1, Integer::sum) - 1;
      numbered.add(
          new OutputRecord(
                  out.topic(), out.key(), out.value(), out.headers(), out.source(), ordinal)
              .withTimestamp(out.timestamp())
              .withPartition(out.partition()));
    }
    return numbered;
  }

  private PartialResult<Void> send(
      Partition partition,
      List<? extends InputRecord> records,
      StateStore store,
      Set<Feature> features)
      throws InterruptedException {
    var first = records.get(0);
    var id = first.id() + "/" + requests.incrementAndGet();
    var body =
        new RequestBody(
            id,
            stage,
            partition,
            topics,
            settings,
            features,
            rejectDataErrors,
            tables == null ? List.of() : tables.addresses());
    var request = new SidecarRequest(id, body, topics, destinations, store);
    var result = new Result.Builder();
    int taken = request.fill(records, features.contains(Feature.REPEATED_KEYS));
    if (taken == 0 && first instanceof TimerRecord) {
      var tooLarge =
          new UndecidedFailureException(
              "a request with this timer and its state is %d bytes long; increase config.sidecar.maxRequestBytes"
                  .formatted(body.neededBytes()),
              null);
      return new PartialResult<>(result.build(), 0, tooLarge);
    }
    if (taken == 0) {
      result.reject(
          first,
          "a request with this record is %d bytes long, above maxRequestBytes"
              .formatted(body.neededBytes()));
      return new PartialResult<>(result.build(), 1, null);
    }
    try {
      var response = client.process(body.finish(), features);
      var answer = AnswerParser.parse(response, settings.state(), features);
      int done = request.apply(answer, result);
      if (!client.features().contains(Feature.BASE64)) {
        OmittedFields.check(answer, request, body);
      }
      var failure = answer.stop() == null ? null : answer.stop().failure();
      return new PartialResult<>(result.build(), done, failure);
    } catch (InterruptedException interrupted) {
      throw interrupted;
    } catch (Exception failure) {
      return new PartialResult<>(new Result.Builder().build(), 0, failure, taken);
    }
  }

  @Override
  public Optional<Duration> targetBatchTime() {
    var safe = settings.timeout().dividedBy(TIMEOUT_RESERVE);
    return Optional.of(safe.compareTo(TARGET_BATCH_TIME) < 0 ? safe : TARGET_BATCH_TIME);
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    var reason = client.whyUnready();
    if (reason.isPresent()) {
      throw ProblemCode.SIDECAR_UNAVAILABLE.attachTo(
          new ProcessorUnavailableException(reason.get(), null));
    }
  }

  @Override
  public Optional<String> unreadyReason() {
    return client.whyUnready();
  }

  @Override
  public void close() {
    client.close();
    if (tables != null) {
      tables.close();
    }
  }
}
