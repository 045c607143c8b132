package io.hamstring.operator.kafka;

import io.hamstring.operator.kafka.internals.BrokerRouting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/**
 * Checks that no stale broker has responded to an admin client. A broker is stale if it is cut off
 * from the controller but keeps responding as a leader and coordinator. Once its roles have moved,
 * the other brokers omit it from their broker lists. This class reads those lists, which requires
 * no ACL.
 *
 * <p>After a stale broker is found, the client treats it as down until the other brokers list it
 * again. This also makes the client replace its cached leaders. Only one check may run at a time.
 */
public final class StaleBrokerGuard {

  /**
   * The minimum number of brokers to ask. Of two brokers, at least one is not the suspected stale
   * broker.
   */
  private static final int MIN_WITNESSES = 2;

  /** Limits the requests of one check in a large cluster. */
  private static final int MAX_WITNESSES = 3;

  /**
   * A check stops asking after this many failed requests, because each unresponsive broker delays
   * it by a full timeout.
   */
  private static final int MAX_TIMEOUTS = 2;

  private final BrokerRouting routing = new BrokerRouting();
  private volatile Set<Integer> formerWitnesses = Set.of();

  /** What a check has found out about the responses since the last {@link #reset}. */
  public enum Verdict {
    /** Only current brokers have responded. */
    CURRENT,
    /** A stale broker has responded. It is excluded now, so the requests can be repeated. */
    STALE,
    /** Too few brokers have responded to decide. */
    UNVERIFIED
  }

  /** The broker list that one broker returned. */
  private record View(int broker, Set<Integer> listed) {}

  BrokerRouting routing() {
    return routing;
  }

  /** Forgets the responses so far. Call it before the requests that the next check covers. */
  public void reset() {
    routing.responders().clear();
  }

  /** See {@link BrokerRouting#takeSlowestResponse}. */
  public Duration takeSlowestResponse() {
    return routing.takeSlowestResponse();
  }

  /** See {@link BrokerRouting#responses}. */
  public long responses() {
    return routing.responses();
  }

  /** Lets the client try all brokers again, because an excluded one may be the only one left. */
  public void onUnreachable() {
    routing.excluded().clear();
  }

  /**
   * Checks the responses that have arrived. With a single broker, it sends no request. The result
   * never fails.
   *
   * @param brokers a recent broker list from any broker
   * @param describeCluster requests a broker list with this guard's client
   */
  public CompletableFuture<Verdict> check(
      Collection<Node> brokers, Supplier<KafkaFuture<Collection<Node>>> describeCluster) {
    var responders = Set.copyOf(routing.responders());
    if (brokers.size() == 1 && idsOf(brokers).containsAll(responders)) {
      return CompletableFuture.completedFuture(Verdict.CURRENT);
    }
    var candidates = new ArrayList<>(brokers);
    candidates.removeIf(broker -> routing.excluded().contains(broker.id()));
    Collections.shuffle(candidates);
    // Prefer brokers that responded recently, because they are most likely running and connected.
    candidates.sort(
        Comparator.comparing((Node broker) -> !responders.contains(broker.id()))
            .thenComparing(broker -> !formerWitnesses.contains(broker.id())));
    var check = new Check(responders, Math.min(MIN_WITNESSES, candidates.size()), describeCluster);
    return check.ask(candidates).thenApply(_ -> check.verdict());
  }

  private static Set<Integer> idsOf(Collection<Node> brokers) {
    return brokers.stream().map(Node::id).collect(Collectors.toSet());
  }

  /**
   * Requests the broker list from one broker after another. The requests cannot run in parallel,
   * because {@link BrokerRouting#lookUpAt} directs them to a single broker at a time.
   */
  private final class Check {
    private final Set<Integer> responders;
    private final int requiredViews;
    private final Supplier<KafkaFuture<Collection<Node>>> describeCluster;
    private final List<View> views = new ArrayList<>();
    private int timeouts;

    Check(
        Set<Integer> responders,
        int requiredViews,
        Supplier<KafkaFuture<Collection<Node>>> describeCluster) {
      this.responders = responders;
      this.requiredViews = requiredViews;
      this.describeCluster = describeCluster;
    }

    CompletableFuture<Void> ask(List<Node> candidates) {
      if (candidates.isEmpty() || !needsViewOf(candidates.getFirst())) {
        routing.lookUpAt(null);
        return CompletableFuture.completedFuture(null);
      }
      var broker = candidates.getFirst();
      routing.lookUpAt(broker);
      return describeCluster
          .get()
          .toCompletionStage()
          .toCompletableFuture()
          .handle(
              (listed, failure) -> {
                if (failure == null) {
                  views.add(new View(broker.id(), idsOf(listed)));
                } else {
                  timeouts++;
                }
                return candidates.subList(1, candidates.size());
              })
          .thenCompose(this::ask);
    }

    /**
     * Whether to request this broker's list too. Even if the lists so far allow a verdict, a third
     * broker is asked if it has responded to the requests being checked. The reason is that the
     * first two brokers may have been cut off together.
     */
    private boolean needsViewOf(Node broker) {
      return timeouts < MAX_TIMEOUTS
          && views.size() < MAX_WITNESSES
          && (!isDecided() || responders.contains(broker.id()));
    }

    private boolean isDecided() {
      return views.size() >= requiredViews && !currentViews().isEmpty();
    }

    /**
     * The broker lists that can be trusted. A list is trusted if the broker that returned it
     * appears in all lists. Any other list may come from a stale broker, and can omit a healthy
     * one.
     */
    private List<View> currentViews() {
      return views.stream().filter(view -> isListedIn(views, view.broker())).toList();
    }

    private static boolean isListedIn(List<View> all, int broker) {
      return all.stream().allMatch(view -> view.listed().contains(broker));
    }

    Verdict verdict() {
      if (!isDecided()) {
        // Readmit excluded brokers that are listed again, because the next check may need their
        // view.
        routing.excluded().removeIf(broker -> isListedIn(views, broker));
        return Verdict.UNVERIFIED;
      }
      var current = currentViews();
      formerWitnesses = current.stream().map(View::broker).collect(Collectors.toSet());
      var stale = responders.stream().filter(broker -> !isListedIn(current, broker)).toList();
      routing.excluded().removeIf(broker -> isListedIn(current, broker));
      routing.excluded().addAll(stale);
      return stale.isEmpty() ? Verdict.CURRENT : Verdict.STALE;
    }
  }
}
