package io.hamstring.kafka.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.kafka.TwoBrokers;
import io.hamstring.kafka.matrix.MatrixCase.Client;
import io.hamstring.kafka.matrix.MatrixCase.Fault;
import io.hamstring.kafka.matrix.MatrixCase.Release;
import io.hamstring.kafka.matrix.MatrixCase.Setup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs faults of transactions with each client on each release of the brokers. The cases mostly
 * wait, so they run side by side. {@code -Dhamstring.matrix='V4_1.*SECURED'} selects some by a
 * regular expression.
 */
@Tag("matrix")
class FaultMatrixTest {
  private static final Pattern SELECTED =
      Pattern.compile(System.getProperty("hamstring.matrix", ""));
  private static final List<Client> CLIENTS =
      List.of(Client.V4_1, Client.V4_2, Client.V4_3, Client.V4_4);
  private static final List<Setup> SETUPS =
      List.of(Setup.PLAIN, Setup.OLD_REQUESTS, Setup.FOREIGN_TRANSACTION, Setup.SECURED);

  /** More would overload two cores. It must exceed the number of cases that wait for one outage. */
  private static final int AT_ONCE = 8;

  @AutoClose("shutdownNow")
  private final ExecutorService runs = Executors.newFixedThreadPool(AT_ONCE);

  @TempDir private Path folder;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The release that loses markers gets each fault with each client and each setup. */
  private static List<MatrixCase> pairs() {
    var cases = new ArrayList<MatrixCase>();
    for (var fault : Fault.OF_REQUESTS) {
      int row = fault.ordinal();
      for (int column = 0; column < CLIENTS.size(); column++) {
        cases.add(pair(fault, column, Release.KAFKA_4_4, row + column));
      }
      cases.add(pair(fault, row + 3, Release.KAFKA_3_7, row + 3));
      cases.add(pair(fault, row, Release.KAFKA_3_9, row + 1));
      cases.add(pair(fault, row + 2, Release.KAFKA_4_0, row + 2));
    }
    return cases;
  }

  private static MatrixCase pair(Fault fault, int client, Release release, int setup) {
    return new MatrixCase(
        fault, CLIENTS.get(client % CLIENTS.size()), release, SETUPS.get(setup % SETUPS.size()));
  }

  private static MatrixCase onNewest(Fault fault, Client client, Setup setup) {
    return new MatrixCase(fault, client, Release.KAFKA_4_4, setup);
  }

  @Test
  void theCasesHaveEachPair() {
    var rows =
        pairs().stream()
            .map(one -> List.<Enum<?>>of(one.fault(), one.client(), one.release(), one.setup()))
            .toList();
    var values =
        Stream.of(Fault.OF_REQUESTS, CLIENTS, List.of(Release.values()), SETUPS)
            .<Enum<?>>flatMap(List::stream)
            .toList();
    for (var one : values) {
      for (var other : values) {
        if (one.getClass() != other.getClass()) {
          assertThat(rows)
              .as("%s with %s", one, other)
              .anyMatch(row -> row.contains(one) && row.contains(other));
        }
      }
    }
  }

  @TestFactory
  @Tag("slow")
  List<DynamicTest> theOldestClientRecovers() {
    var cases =
        List.of(
            onNewest(Fault.LOST_WRITE_ANSWERS, Client.V4_1, Setup.OLD_REQUESTS),
            onNewest(Fault.LOST_COMMIT_ANSWERS, Client.V4_1, Setup.OTHER_PRODUCT),
            onNewest(Fault.FENCED_COMMIT, Client.V4_1, Setup.FOREIGN_TRANSACTION),
            onNewest(Fault.LOST_MARKER, Client.V4_1, Setup.OLD_REQUESTS));
    return run(cases, Map.of("delivery.timeout.ms", "4000", "max.block.ms", "6000"));
  }

  @TestFactory
  @Tag("nightly")
  List<DynamicTest> eachClientRecoversOnEachBroker() {
    var cases = pairs();
    for (var fault :
        List.of(Fault.LOST_WRITE_ANSWERS, Fault.LOST_COMMIT_ANSWERS, Fault.LOST_MARKER)) {
      cases.add(onNewest(fault, Client.FUTURE, Setup.PLAIN));
      cases.add(onNewest(fault, Client.V4_4, Setup.NO_DESCRIBE));
    }
    Fault.OF_REQUESTS.stream()
        .filter(fault -> !fault.losesLeader())
        .forEach(fault -> cases.add(onNewest(fault, Client.V4_4, Setup.OTHER_PRODUCT)));
    for (var fault : List.of(Fault.FEWER_PARTITIONS, Fault.DEAD_SENDER, Fault.BLOCKED_SENDER)) {
      cases.add(new MatrixCase(fault, Client.V4_4, Release.KAFKA_3_9, Setup.PLAIN));
      cases.add(onNewest(fault, Client.V4_1, Setup.PLAIN));
    }
    cases.add(onNewest(Fault.LOST_MARKER_OF_DEAD_SENDER, Client.V4_4, Setup.PLAIN));
    return run(cases, Map.of());
  }

  /** One release after another, because all brokers would starve the cases on two cores. */
  private List<DynamicTest> run(List<MatrixCase> cases, Map<String, String> timeouts) {
    var results = new LinkedHashMap<MatrixCase, CompletableFuture<Void>>();
    cases.stream()
        .filter(one -> SELECTED.matcher(one.toString()).find())
        .sorted(Comparator.comparing(one -> one.fault().losesLeader()))
        .collect(Collectors.groupingBy(MatrixCase::release))
        .forEach(
            (release, own) -> {
              boolean isSecured = own.stream().anyMatch(one -> one.setup() == Setup.SECURED);
              try (var brokers =
                  new MatrixBrokers(release, isSecured, folder.resolve(release.name()))) {
                var outage = outageOf(brokers.two, own.size());
                own.forEach(one -> results.put(one, start(one, brokers, outage, timeouts)));
                results
                    .values()
                    .forEach(result -> result.exceptionally(reportedLater -> null).join());
              }
            });
    return results.entrySet().stream()
        .map(result -> DynamicTest.dynamicTest(result.getKey().toString(), result.getValue()::join))
        .toList();
  }

  /** The broker leaves when each case has ended or waits for that. */
  private static Phaser outageOf(TwoBrokers brokers, int cases) {
    return new Phaser(cases) {
      @Override
      protected boolean onAdvance(int phase, int waiting) {
        if (waiting > 0) {
          try {
            brokers.setLeaders(phase > 0);
          } catch (RuntimeException failed) {
            forceTermination();
            throw failed;
          }
        }
        return phase > 0;
      }
    };
  }

  private CompletableFuture<Void> start(
      MatrixCase tested, MatrixBrokers brokers, Phaser outage, Map<String, String> timeouts) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            new CaseRun(tested, brokers, outage)
                .run(timeouts, folder.resolve(tested.toString()), threads);
          } catch (Exception | AssertionError failed) {
            throw new AssertionError(
                tested + ": " + failed.toString().replaceAll("\\s+", " "), failed);
          } finally {
            outage.arriveAndDeregister();
          }
        },
        runs);
  }
}
