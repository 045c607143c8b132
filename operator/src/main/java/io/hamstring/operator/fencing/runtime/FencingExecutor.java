package io.hamstring.operator.fencing.runtime;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.operator.fencing.AdminCallResult;
import io.hamstring.operator.fencing.DeadWorker;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.fencing.GroupProgress;
import io.hamstring.operator.kafka.AdminErrorClassifier;
import io.hamstring.operator.kafka.FencingRequests;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.runtime.SharedThreads;
import io.hamstring.operator.telemetry.Partition;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;

/**
 * Fences the dead workers of one Kafka cluster. Its queue never waits for an answer, so many
 * workers are fenced at the same time. It has its own connection, because a broker answers the
 * requests of one connection in order and polling would delay them.
 */
final class FencingExecutor implements AutoCloseable {

  /** Timeout of each request; a new group coordinator needs about a second. */
  private static final int TIMEOUT_MS = 2500;

  private static final String NO_CLIENT = "the Kafka client cannot be created";

  private final KafkaCluster kafkaCluster;
  private final Consumer<DeadWorker> onRemoved;
  private final Consumer<FencingTask> onAttempted;
  private final Clock clock;
  private final SharedThreads.TaskQueue queue;

  // Used by the queue only.
  private final Set<Incarnation> inProgress = new HashSet<>();
  private Admin admin;
  private boolean isClosed;

  /**
   * @param onRemoved called as soon as a worker is no longer a member of its group
   * @param onAttempted called after each attempt to fence a worker
   */
  FencingExecutor(
      KafkaCluster kafkaCluster,
      SharedThreads.TaskQueue queue,
      Consumer<DeadWorker> onRemoved,
      Consumer<FencingTask> onAttempted,
      Clock clock) {
    this.kafkaCluster = kafkaCluster;
    this.onRemoved = onRemoved;
    this.onAttempted = onAttempted;
    this.clock = clock;
    this.queue = queue;
    queue.execute(this::openClient);
  }

  void fence(String group, DeadWorker deadWorker) {
    queue.execute(
        () -> {
          if (inProgress.add(deadWorker.incarnation())) {
            attempt(group, FencingTask.start(deadWorker, clock.instant()));
          }
        });
  }

  /** Asks the brokers whether a worker that does not answer still commits. */
  CompletionStage<GroupProgress> readProgress(String group, Set<Partition> partitions) {
    return CompletableFuture.supplyAsync(this::openClient, queue)
        .thenCompose(
            isOpen ->
                isOpen
                    ? new GroupProgressReader(admin, TIMEOUT_MS).read(group, partitions)
                    : CompletableFuture.failedStage(new KafkaException(NO_CLIENT)));
  }

  private void attempt(String group, FencingTask task) {
    if (!openClient()) {
      var failed = AdminCallResult.failed(NO_CLIENT);
      finishAttempt(group, task.afterAttempt(failed, failed, clock.instant()));
      return;
    }
    var deadWorker = task.deadWorker();
    var fencing =
        task.fencing().isFinal()
            ? CompletableFuture.completedStage(task.fencing())
            : fenceProducer(deadWorker);
    var removal =
        task.removal().isFinal()
            ? CompletableFuture.completedStage(task.removal())
            : removeMember(group, deadWorker);
    fencing
        .thenCombine(
            removal, (fenced, removed) -> task.afterAttempt(fenced, removed, clock.instant()))
        .thenAccept(next -> queue.execute(() -> finishAttempt(group, next)));
  }

  private void finishAttempt(String group, FencingTask task) {
    if (isClosed) {
      return;
    }
    if (task.isDone()) {
      inProgress.remove(task.deadWorker().incarnation());
    } else {
      queue.schedule(() -> attempt(group, task), task.retryDelay());
    }
    onAttempted.accept(task);
  }

  /** Ends the open transaction of the dead worker. */
  private CompletionStage<AdminCallResult> fenceProducer(DeadWorker deadWorker) {
    var id = deadWorker.incarnation().transactionalId();
    var idsOfStage = id.replaceFirst("_[^_]+_[^_]+$", "_*");
    return resultOf(
        new FencingRequests(admin, TIMEOUT_MS).fenceProducer(id),
        "Write on transactional ids " + idsOfStage);
  }

  private CompletionStage<AdminCallResult> removeMember(String group, DeadWorker deadWorker) {
    var request =
        new FencingRequests(admin, TIMEOUT_MS)
            .removeMember(group, deadWorker.incarnation().instanceId(), "the worker is dead");
    return resultOf(request, "Read on group " + group)
        .thenApply(
            result -> {
              if (result.isFinal()) {
                onRemoved.accept(deadWorker);
              }
              return result;
            });
  }

  private static CompletionStage<AdminCallResult> resultOf(
      KafkaFuture<?> request, String permission) {
    return request
        .toCompletionStage()
        .handle(
            (done, failure) -> {
              if (failure == null) {
                return AdminCallResult.DONE;
              }
              if (AdminErrorClassifier.isUnknownMember(failure)) {
                return AdminCallResult.NOT_FOUND;
              }
              return AdminErrorClassifier.isNotAuthorized(failure)
                  ? AdminCallResult.forbidden(permission)
                  : AdminCallResult.failed(AdminErrorClassifier.messageOf(failure));
            });
  }

  private boolean openClient() {
    if (isClosed) {
      return false;
    }
    if (admin == null) {
      try {
        admin = kafkaCluster.createClient("hamstring-operator-fencing");
      } catch (KafkaException unavailable) {
        // Polling reports why. The next attempt tries again.
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    queue.execute(
        () -> {
          isClosed = true;
          if (admin != null) {
            admin.close(Duration.ofSeconds(1));
          }
        });
  }
}
