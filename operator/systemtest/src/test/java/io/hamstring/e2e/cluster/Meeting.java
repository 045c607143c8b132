package io.hamstring.e2e.cluster;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A point at which cases wait for each other, and then share one action, such as a kill of the
 * operator. Only cases that have joined count, so each of them can also run alone.
 */
final class Meeting {

  private final Set<Member> missing = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final Runnable action;

  Meeting() {
    this(() -> {});
  }

  Meeting(Runnable action) {
    this.action = action;
  }

  /** Makes the other cases wait for this one, until it attends or is closed. */
  Member join() {
    var member = new Member();
    missing.add(member);
    return member;
  }

  /** One case's place in the meeting. */
  final class Member implements AutoCloseable {

    /** Waits for the other members, and until the action has run once. */
    void attend() {
      close();
      Waits.until(900, "the other cases have arrived", missing::isEmpty);
      if (hasBegun.compareAndSet(false, true)) {
        end.completeAsync(
            () -> {
              action.run();
              return null;
            },
            Runnable::run);
      }
      end.join();
    }

    @Override
    public void close() {
      missing.remove(this);
    }
  }
}
