package io.hamstring.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import io.hamstring.cli.audit.AuditReport.TimerResult;
import io.hamstring.contract.records.TimerOutputId;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.PendingTimer;
import io.hamstring.stage.internal.TimerStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the outputs of one stage's timers, and the timers that have not fired. A timer has no
 * input record, so the audit can find a duplicated output, but not a missing one.
 */
final class TimerAudit {

  private static final int MAX_LISTED = 5;
  private static final int MAX_TEXT_LENGTH = 300;

  /** The hashes of the IDs, which take less memory. */
  private final Set<Long> outputs = new HashSet<>();

  private final List<PendingTimer> earliest = new ArrayList<>();
  private long pending;

  /** Adds an output, and returns false if it is a duplicate. */
  boolean addOutput(TimerOutputId id) {
    return outputs.add(Hashing.farmHashFingerprint64().hashString(id.encoded(), UTF_8).asLong());
  }

  /** Adds the timers in the committed store of one partition. */
  void addPending(StateSnapshot store) {
    pending += TimerStore.count(store);
    int limit = earliest.size() + MAX_LISTED;
    TimerStore.visit(store, timer -> earliest.add(timer) && earliest.size() < limit);
  }

  /** Null if no timer has written an output or is pending. */
  TimerResult result() {
    var next =
        earliest.stream()
            .sorted(Comparator.comparingLong(PendingTimer::time))
            .limit(MAX_LISTED)
            .map(timer -> Ascii.truncate(timer.toString(), MAX_TEXT_LENGTH, "…"))
            .toList();
    return outputs.isEmpty() && pending == 0
        ? null
        : new TimerResult(outputs.size(), pending, next);
  }
}
