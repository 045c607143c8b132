package io.hamstring.worker.stage.sidecar;

import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.worker.stage.sidecar.SidecarRequest.InvalidResponseException;
import java.time.Duration;
import java.util.ArrayList;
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

  private final Settings settings;
  private final String stage;
  private final List<String> topics;
  private final SidecarClient client;
  private final ConcurrentMap<Partition, SuspectRecords> suspects = new ConcurrentHashMap<>();
  private final AtomicLong requests = new AtomicLong();

  /**
   * @param stage the stage's name, which is part of each request
   */
  public SidecarProcessor(Settings settings, String stage, List<String> topics) {
    this.settings = settings;
    this.stage = stage;
    this.topics = topics;
    this.client = new SidecarClient(settings);
  }

  @Override
  public Result<Void> process(Batch batch, Void state)
      throws ProcessorUnavailableException, BatchRejectedException, InterruptedException {
    var result = new Result.Builder();
    try {
      for (var request : requests(batch, result)) {
        request.addResponse(client.process(request.bytes()), result);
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
   * Splits a batch into as few requests as possible. A record that is too large for any request is
   * rejected.
   */
  private List<SidecarRequest> requests(Batch batch, Result.Builder result) {
    var made = new ArrayList<SidecarRequest>();
    SidecarRequest open = null;
    for (var record : batch.records()) {
      var written = SidecarRequest.toJson(record, settings.values());
      if (open == null || open.sizeWith(written) > settings.maxRequestBytes()) {
        var id = record.id() + "/" + requests.incrementAndGet();
        var next = new SidecarRequest(id, stage, batch.partition(), topics);
        if (next.sizeWith(written) > settings.maxRequestBytes()) {
          result.reject(
              record,
              "a request with this record is %d bytes long, above maxRequestBytes"
                  .formatted(next.sizeWith(written)));
          continue;
        }
        made.add(next);
        open = next;
      }
      open.add(record, written);
    }
    return made;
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
  }

  /**
   * @param maxRequestBytes a batch that needs a larger request is split
   * @param maxAnswerBytes a larger response is invalid
   */
  public record Settings(
      int port, Duration timeout, int maxRequestBytes, int maxAnswerBytes, Values values) {

    /** How record values are written in a request. */
    public enum Values {
      /** As JSON if they are valid JSON, otherwise as base64. */
      JSON,
      BASE64
    }

    public static Settings of(ConfigSection config) {
      var settings =
          new Settings(
              config.integer("port", WorkerPodConstants.SIDECAR_PORT, 1, 65_535),
              config.duration(
                  "timeout", Duration.ofSeconds(30), Duration.ofMillis(1), Duration.ofHours(1)),
              config.bytes("maxRequestBytes", 8 << 20),
              config.bytes("maxAnswerBytes", 16 << 20),
              config.choice("values", Values.class, Values.JSON));
      config.rejectUnknownKeys();
      return settings;
    }
  }
}
