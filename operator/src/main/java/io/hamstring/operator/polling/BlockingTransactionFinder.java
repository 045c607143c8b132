package io.hamstring.operator.polling;

import static io.hamstring.operator.polling.LongTransactionLister.LONG_OPEN;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.PartialResults;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import io.hamstring.operator.telemetry.StageTransactions.OpenTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the open transactions that block consumers. It only queries partitions whose last stable
 * offset has not moved since an earlier poll. One poll at a time uses it.
 *
 * <p>Partitions that no stage reads are checked less often, because reading their offsets in each
 * poll would cost time in large installations.
 */
final class BlockingTransactionFinder {

  private static final int MAX_PARTITIONS = 100;

  /** How often the partitions that no stage reads are checked. */
  private static final Duration OUTPUT_INTERVAL = Duration.ofSeconds(15);

  /**
   * How often transactions are listed without a sign of an open one. Each broker scans all its IDs
   * for that.
   */
  private static final Duration QUIET_LIST_INTERVAL = Duration.ofSeconds(30);

  private Instant outputsCheckedAt = Instant.EPOCH;
  private Instant listDueAt = Instant.EPOCH;
  private Map<TopicPartition, StalledOffset> stalled = Map.of();
  private List<BlockedPartition> blocked = List.of();
  // Transactions that have been open for long, by producer.
  private Map<Long, TransactionListing> longOpen = Map.of();
  private Optional<String> refusal = Optional.empty();

  /** A last stable offset below the end of the log, and since when it has not moved. */
  private record StalledOffset(long offset, Instant since) {}

  /** Of the partitions that stages write, those whose offsets this poll must read. */
  List<TopicPartition> dueAmong(Set<TopicPartition> written, Instant now) {
    if (now.isBefore(outputsCheckedAt.plus(OUTPUT_INTERVAL))) {
      return stalled.keySet().stream().filter(written::contains).toList();
    }
    outputsCheckedAt = now;
    return List.copyOf(written);
  }

  CompletableFuture<Void> poll(
      Admin admin,
      Map<TopicPartition, ListOffsetsResultInfo> lastStableOffsets,
      Map<TopicPartition, ListOffsetsResultInfo> logEnds,
      Instant now) {
    updateStalled(lastStableOffsets, logEnds, now);
    if (stalled.isEmpty() && now.isBefore(listDueAt)) {
      blocked = List.of();
      return CompletableFuture.completedFuture(null);
    }
    return LongTransactionLister.list(admin, now)
        .thenCompose(listing -> onListed(admin, listing, now))
        .thenAccept(found -> blocked = found);
  }

  /** Reports nothing after a poll without offsets, but remembers since when each has stalled. */
  void skipPoll() {
    blocked = List.of();
    longOpen = Map.of();
  }

  private CompletableFuture<List<BlockedPartition>> onListed(
      Admin admin, LongTransactionLister.Listing listing, Instant now) {
    refusal =
        listing
            .failure()
            .flatMap(
                failure ->
                    AdminErrorClassifier.refusalOf(
                        failure, "ListTransactions", "Describe on transactional ids"));
    longOpen =
        listing.transactions().stream()
            .collect(
                Collectors.toMap(TransactionListing::producerId, Function.identity(), (a, b) -> b));
    var isQuiet = longOpen.isEmpty() && listing.failure().isEmpty();
    listDueAt = isQuiet ? now.plus(QUIET_LIST_INTERVAL) : Instant.EPOCH;
    var partitions = longStalled(now);
    if (partitions.isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    if (listing.failure().isPresent()) {
      var reason = AdminErrorClassifier.messageOf(listing.failure().get());
      return CompletableFuture.completedFuture(
          partitions.stream().map(one -> blocked(one, List.of(), reason)).toList());
    }
    return findBlocked(admin, partitions);
  }

  /** Topics take turns, so that one with many partitions does not hide those of others. */
  private List<TopicPartition> longStalled(Instant now) {
    var byTopic =
        stalled.keySet().stream()
            .filter(partition -> !now.isBefore(stalled.get(partition).since().plus(LONG_OPEN)))
            .sorted(Comparator.comparing(partition -> stalled.get(partition).since()))
            .collect(Collectors.groupingBy(TopicPartition::topic))
            .values();
    return IntStream.range(0, MAX_PARTITIONS)
        .boxed()
        .flatMap(
            turn -> byTopic.stream().filter(all -> turn < all.size()).map(all -> all.get(turn)))
        .limit(MAX_PARTITIONS)
        .toList();
  }

  Optional<String> unavailableFeature() {
    return refusal.map("blocking transactions cannot be identified: "::concat);
  }

  private void updateStalled(
      Map<TopicPartition, ListOffsetsResultInfo> lastStableOffsets,
      Map<TopicPartition, ListOffsetsResultInfo> logEnds,
      Instant now) {
    var before = stalled;
    stalled = new HashMap<>();
    lastStableOffsets.forEach(
        (partition, lastStable) -> {
          var offset = lastStable.offset();
          if (offset < logEnds.getOrDefault(partition, lastStable).offset()) {
            var known = before.get(partition);
            var isSame = known != null && known.offset() == offset;
            stalled.put(partition, isSame ? known : new StalledOffset(offset, now));
          }
        });
  }

  private CompletableFuture<List<BlockedPartition>> findBlocked(
      Admin admin, List<TopicPartition> partitions) {
    var producerRequest = admin.describeProducers(partitions);
    var ids = longOpen.values().stream().map(TransactionListing::transactionalId).toList();
    var transactionRequest = admin.describeTransactions(ids);
    return PartialResults.collect(partitions, producerRequest::partitionResult)
        .thenCombine(
            PartialResults.collect(ids, transactionRequest::description),
            (producers, descriptions) ->
                partitions.stream()
                    .map(
                        partition ->
                            blockedPartition(partition, producers, descriptions.succeeded()))
                    // The transaction may have ended between the requests.
                    .filter(one -> !one.transactions().isEmpty() || one.unknownReason() != null)
                    .toList());
  }

  private BlockedPartition blockedPartition(
      TopicPartition partition,
      PartialResults<TopicPartition, PartitionProducerState> producers,
      Map<String, TransactionDescription> descriptions) {
    var offset = stalled.get(partition).offset();
    var transactions =
        producers.of(partition).stream()
            .flatMap(state -> state.activeProducers().stream())
            .filter(one -> one.currentTransactionStartOffset().orElse(Long.MAX_VALUE) <= offset)
            .map(producer -> transactionOf(producer, descriptions))
            .toList();
    var unknownReason =
        producers
            .failureOf(partition)
            .map(
                failure ->
                    AdminErrorClassifier.isNotAuthorized(failure)
                        ? "the operator needs Read on topic " + partition.topic()
                        : AdminErrorClassifier.messageOf(failure));
    return blocked(partition, transactions, unknownReason.orElse(null));
  }

  private BlockedPartition blocked(
      TopicPartition partition, List<OpenTransaction> transactions, String unknownReason) {
    return new BlockedPartition(
        new Partition(partition.topic(), partition.partition()),
        stalled.get(partition).offset(),
        stalled.get(partition).since(),
        transactions,
        unknownReason);
  }

  private OpenTransaction transactionOf(
      ProducerState producer, Map<String, TransactionDescription> descriptions) {
    var listing = longOpen.get(producer.producerId());
    if (listing == null) {
      return new OpenTransaction(producer.producerId(), "", null, true);
    }
    var id = listing.transactionalId();
    var startMs =
        descriptions.containsKey(id)
            ? descriptions.get(id).transactionStartTimeMs()
            : OptionalLong.empty();
    return new OpenTransaction(
        producer.producerId(),
        id,
        startMs.isPresent() ? Instant.ofEpochMilli(startMs.getAsLong()) : null,
        false);
  }

  StageTransactions transactionsOf(StageKey stage, Collection<String> topics) {
    return new StageTransactions(
        blocked.stream().filter(one -> topics.contains(one.partition().topic())).toList(),
        longOpen.values().stream()
            .map(TransactionListing::transactionalId)
            .filter(
                id ->
                    Incarnation.ofTransactionalId(id)
                        .map(
                            one ->
                                new PipelineKey(one.namespace(), one.pipeline()).stage(one.stage()))
                        .filter(stage::equals)
                        .isPresent())
            .toList());
  }
}
