package io.hamstring.e2e.nodes;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;

/** Knows which outputs {@link PaymentStages} must write, and in which order. Not thread-safe. */
final class PaymentModel {

  private record Expected(long payment, String output) {}

  private static final class Account {
    private final Queue<Expected> expected = new ArrayDeque<>();
    private long count;
    private long sum;
  }

  private final Map<String, Account> accounts = new HashMap<>();
  private long outputs;

  void onSent(String accountName, long payment) {
    if (payment % 10 != 0) {
      var account = account(accountName);
      account.count++;
      account.sum += payment;
      var output = payment + " count=" + account.count + " sum=" + account.sum;
      account.expected.add(new Expected(payment, output));
    }
  }

  /** Returns what is wrong with this output. */
  Optional<String> onOutput(String accountName, String output) {
    var next = account(accountName).expected.poll();
    outputs++;
    if (next == null) {
      return Optional.of("%s has the output '%s' too many".formatted(accountName, output));
    }
    return next.output().equals(output)
        ? Optional.empty()
        : Optional.of(
            "%s has the output '%s' instead of '%s'".formatted(accountName, output, next.output()));
  }

  /** The first payment whose output is missing. */
  OptionalLong oldestWaiting() {
    return accounts.values().stream()
        .map(account -> account.expected.peek())
        .filter(Objects::nonNull)
        .mapToLong(Expected::payment)
        .min();
  }

  long outputs() {
    return outputs;
  }

  private Account account(String name) {
    return accounts.computeIfAbsent(name, _ -> new Account());
  }
}
