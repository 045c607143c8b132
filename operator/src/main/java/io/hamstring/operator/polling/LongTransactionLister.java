package io.hamstring.operator.polling;

import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.PartialResults;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;

/** Lists the transactions that have been open for at least {@link #LONG_OPEN}. */
final class LongTransactionLister {

  /**
   * How long a transaction must be open to be listed. A healthy producer commits sooner, unless its
   * broker is down.
   */
  static final Duration LONG_OPEN = Duration.ofSeconds(5);

  private static final String ALL = "";

  /**
   * The result of listing transactions.
   *
   * @param failure why the brokers returned no list
   */
  record Listing(Collection<TransactionListing> transactions, Optional<Exception> failure) {}

  private LongTransactionLister() {}

  static CompletableFuture<Listing> list(Admin admin, Instant now) {
    // Fall back to filtering here if the broker cannot filter by duration. That requires version 1
    // of the ListTransactions request, and Redpanda supports only version 0.
    return ask(admin, open().filterOnDuration(LONG_OPEN.toMillis()))
        .thenCompose(
            filtered ->
                filtered.failure().filter(AdminErrorClassifier::isUnsupported).isEmpty()
                    ? CompletableFuture.completedFuture(filtered)
                    : ask(admin, open()).thenCompose(all -> onlyOld(admin, all, now)));
  }

  private static CompletableFuture<Listing> onlyOld(Admin admin, Listing all, Instant now) {
    var ids = all.transactions().stream().map(TransactionListing::transactionalId).toList();
    if (ids.isEmpty()) {
      return CompletableFuture.completedFuture(all);
    }
    return PartialResults.collect(ids, admin.describeTransactions(ids)::description)
        .thenApply(
            described ->
                all.transactions().stream()
                    .filter(
                        listing ->
                            described
                                .of(listing.transactionalId())
                                .map(description -> isOld(description, now))
                                .orElse(true))
                    .toList())
        .thenApply(old -> new Listing(old, Optional.empty()));
  }

  private static boolean isOld(TransactionDescription transaction, Instant now) {
    long start = transaction.transactionStartTimeMs().orElse(Long.MAX_VALUE);
    return start <= now.minus(LONG_OPEN).toEpochMilli();
  }

  private static ListTransactionsOptions open() {
    return new ListTransactionsOptions()
        .filterStates(
            Set.of(
                TransactionState.ONGOING,
                TransactionState.PREPARE_COMMIT,
                TransactionState.PREPARE_ABORT,
                TransactionState.PREPARE_EPOCH_FENCE));
  }

  private static CompletableFuture<Listing> ask(Admin admin, ListTransactionsOptions options) {
    return PartialResults.collect(Map.of(ALL, admin.listTransactions(options).all()))
        .thenApply(answer -> new Listing(answer.of(ALL).orElse(List.of()), answer.failureOf(ALL)));
  }
}
