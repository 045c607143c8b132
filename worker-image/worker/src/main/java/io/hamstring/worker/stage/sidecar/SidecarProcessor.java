package io.hamstring.worker.stage.sidecar;

import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Destinations;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends batches to a sidecar container over HTTP, which can process them in any programming
 * language.
 */
public final class SidecarProcessor implements StageProcessor<Void> {

  /** After this many invalid responses, the records are considered the cause. */
  private static final int MAX_INVALID_RESPONSES = 3;

  /** A request that takes this long hides the cost of its round trip. */
  private static final Duration TARGET_BATCH_TIME = Duration.ofMillis(50);

  /** A sidecar can become this many times slower before a grown request is too late. */
  private static final int TIMEOUT_RESERVE = 100;

  private final SidecarSettings settings;
  private final String stage;
  private final List<String> topics;
  private final Destinations destinations;
  private final SidecarClient client;
  private final ConcurrentMap<Partition, SuspectRecords> suspects = new ConcurrentHashMap<>();
  private final AtomicLong requests = new AtomicLong();

  /**
   * @param stage the stage's name, which is part of each request
   */
  public SidecarProcessor(SidecarSettings settings, String stage, List<String> topics) {
    this.settings = settings;
    this.stage = stage;
    this.topics = topics;
    this.destinations = Destinations.of(topics);
    this.client = new SidecarClient(settings);
  }

  @Override
  public Result<Void> process(Batch batch, Void state)
      throws ProcessorUnavailableException, BatchRejectedException, InterruptedException {
    return send(batch, null);
  }

  /**
   * Sends a batch in as few requests as possible, one after another.
   *
   * @param store null if the stage has no state
   */
  Result<Void> send(Batch batch, StateStore store)
      throws ProcessorUnavailableException, BatchRejectedException, InterruptedException {
    var result = new Result.Builder();
    try {
      int done = 0;
      while (done < batch.size()) {
        done += sendFirst(batch.records().subList(done, batch.size()), store, result);
      }
    } catch (InvalidResponseException e) {
      var message = "invalid response from the sidecar: " + e.getMessage();
      if (areCause(batch)) {
        throw new BatchRejectedException(message, e);
      }
      throw new ProcessorUnavailableException(message, e);
    }
    suspects.computeIfPresent(batch.partition(), (p, known) -> known.endsIn(batch) ? null : known);
    return result.build();
  }

  /**
   * A range of offsets, and how many batches in a row that started in it got an invalid response.
   */
  private record SuspectRecords(long first, long last, int times) {

    /** With parallel records, later ones can succeed while these still fail. */
    private boolean endsIn(Batch batch) {
      return batch.records().get(0).offset() <= last && last <= lastOffset(batch);
    }

    /** A retry may contain more or fewer records, so it counts if it starts inside the range. */
    private SuspectRecords merge(SuspectRecords next) {
      return first <= next.first && next.first <= last
          ? new SuspectRecords(first, Math.max(last, next.last), times + 1)
          : next;
    }
  }

  /**
   * Counts an invalid response and returns whether the records cause it. A sidecar that is starting
   * or stopping may send invalid responses for any records. If it does so repeatedly for the same
   * records, these records cause the error.
   */
  private boolean areCause(Batch batch) {
    var records = new SuspectRecords(batch.records().get(0).offset(), lastOffset(batch), 1);
    return suspects.merge(batch.partition(), records, SuspectRecords::merge).times
        >= MAX_INVALID_RESPONSES;
  }

  private static long lastOffset(Batch batch) {
    return batch.records().get(batch.size() - 1).offset();
  }

  /**
   * Sends the records that fit into one request, and returns their number. A record that is too
   * large for any request is rejected.
   */
  private int sendFirst(
      List<? extends InputRecord> records, StateStore store, Result.Builder result)
      throws ProcessorUnavailableException,
          BatchRejectedException,
          InvalidResponseException,
          InterruptedException {
    var first = records.get(0);
    var id = first.id() + "/" + requests.incrementAndGet();
    var body = new RequestBody(id, stage, first.partition(), topics, settings);
    var request = new SidecarRequest(id, body, topics, destinations, store);
    int taken = request.fill(records);
    if (taken == 0) {
      result.reject(
          first,
          "a request with this record is %d bytes long, above maxRequestBytes"
              .formatted(body.neededBytes()));
      return 1;
    }
    request.apply(AnswerParser.parse(client.process(body.finish()), settings.state()), result);
    return taken;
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
      throw new ProcessorUnavailableException(reason.get(), null);
    }
  }

  @Override
  public Optional<String> unreadyReason() {
    return client.whyUnready();
  }

  /** Thrown if the sidecar can never process these records. */
  public static final class BatchRejectedException extends Exception {

    private static final long serialVersionUID = 1L;

    BatchRejectedException(String message) {
      super(message);
    }

    BatchRejectedException(String message, Throwable cause) {
      super(message, cause);
    }

    /** This becomes the reason of a dead letter, where the name of a Java class would not help. */
    @Override
    public String toString() {
      return getMessage();
    }
  }
}
