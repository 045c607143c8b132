package io.hamstring.dns.alerter;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.dns.detector.Finding;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;

/** Forwards alerts unchanged, except those that the allow-list covers. It keeps no state. */
record AllowListFilter(AllowList allowList, AlertForwardingProcessor forwarder)
    implements StageProcessor<Void> {

  static final String ALLOWED = "on the allow-list";
  static final String ENDED = "end of a behavior";

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  @Override
  public Result<Void> process(Batch batch, Void state) {
    var result = new Result.Builder();
    batch.records().forEach(record -> forward(record, result));
    return result.build();
  }

  void forward(InputRecord record, Result.Builder result) {
    var alert = AlertForwardingProcessor.parse(record);
    if (alert.filter(Finding::hasEnded).isPresent()) {
      result.withoutOutput(record, RecordOutcome.FILTERED, ENDED);
    } else if (alert.filter(this::isAllowed).isPresent()) {
      result.withoutOutput(record, RecordOutcome.FILTERED, ALLOWED);
    } else {
      forwarder.forward(record, result);
    }
  }

  /**
   * Whether the allow-list covers an alert. For an alert from another program, which cannot be
   * parsed as a {@link Finding}, only the client address is checked.
   */
  private boolean isAllowed(JsonNode alert) {
    return Finding.of(alert)
        .map(finding -> allowList.withoutAllowed(finding).isEmpty())
        .orElseGet(() -> allowList.allowsClient(alert.path("src_ip").asText()));
  }
}
