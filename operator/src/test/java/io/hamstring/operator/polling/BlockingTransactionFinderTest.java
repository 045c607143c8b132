package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTransactionsResult;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** In which polls the brokers have to list their transactions. */
class BlockingTransactionFinderTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final KafkaFuture<List<TransactionListing>> NONE =
      KafkaFuture.completedFuture(List.of());

  private final BlockingTransactionFinder finder = new BlockingTransactionFinder();
  private final List<Integer> listedAt = new ArrayList<>();

  @Test
  void quietBrokersAreAskedEveryThirtySeconds() {
    for (int second = 0; second <= 65; second += 5) {
      poll(second, 0, NONE);
    }

    assertThat(listedAt).containsExactly(0, 30, 60);
  }

  @Test
  void eachPollAsksWhileAPartitionHasUnstableOffsets() {
    poll(0, 0, NONE);
    poll(5, 1, NONE);
    poll(10, 1, NONE);
    poll(15, 0, NONE);

    assertThat(listedAt).containsExactly(0, 5, 10);
  }

  @Test
  void eachPollAsksUntilAListIsEmpty() {
    var open = new TransactionListing("open", 1, TransactionState.ONGOING);
    var failed = new KafkaFutureImpl<List<TransactionListing>>();
    failed.completeExceptionally(new TimeoutException());

    poll(0, 0, KafkaFuture.completedFuture(List.of(open)));
    poll(5, 0, failed);
    poll(10, 0, NONE);
    poll(15, 0, NONE);

    assertThat(listedAt).containsExactly(0, 5, 10);
  }

  @Test
  void skippedPollReportsNothingAndKeepsTheAgeOfABlock() {
    var failed = new KafkaFutureImpl<List<TransactionListing>>();
    failed.completeExceptionally(new TimeoutException());
    poll(0, at(7), at(8), failed);
    poll(5, at(7), at(8), failed);
    assertThat(blockedSince()).containsExactly(START);

    finder.skipPoll();
    assertThat(blockedSince()).isEmpty();

    poll(15, at(7), at(8), failed);
    assertThat(blockedSince()).containsExactly(START);
  }

  private List<Instant> blockedSince() {
    var stage = new PipelineKey("security", "orders").stage("count");
    return finder.transactionsOf(stage, List.of("in")).blockedPartitions().stream()
        .map(BlockedPartition::since)
        .toList();
  }

  private void poll(int second, int unstable, KafkaFuture<List<TransactionListing>> answer) {
    poll(second, at(second), at(second + unstable), answer);
  }

  private void poll(
      int second,
      Map<TopicPartition, ListOffsetsResultInfo> lastStable,
      Map<TopicPartition, ListOffsetsResultInfo> logEnds,
      KafkaFuture<List<TransactionListing>> answer) {
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> {
                  listedAt.add(second);
                  var result =
                      ListTransactionsResult.class.getDeclaredConstructor(KafkaFuture.class);
                  result.setAccessible(true);
                  return result.newInstance(KafkaFuture.completedFuture(Map.of(1, answer)));
                });
    finder.poll(admin, lastStable, logEnds, START.plusSeconds(second)).join();
  }

  private static Map<TopicPartition, ListOffsetsResultInfo> at(long offset) {
    return Map.of(
        new TopicPartition("in", 0), new ListOffsetsResultInfo(offset, -1, Optional.empty()));
  }
}
