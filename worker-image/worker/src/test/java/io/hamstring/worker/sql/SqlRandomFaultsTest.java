package io.hamstring.worker.sql;

import io.hamstring.broker.DatabaseServer;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.sql.FaultRun.Fault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Each fault happens at least twice, in an order that {@code -Dhamstring.sql.seed} changes. */
@Tag("nightly")
@Tag("sql")
@ExtendWith(SharedKafkaExtension.class)
class SqlRandomFaultsTest {

  private static final long SEED = Long.getLong("hamstring.sql.seed", 1);
  private static final int INCREMENTS_PER_ROUND = 5_000;
  private static final int ROUNDS = Integer.getInteger("hamstring.sql.rounds", 20);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void theSumsAreThoseOfTheModel(TestKafka kafka) throws Exception {
    try (var server = Bank.startPostgres()) {
      run(kafka, server, folder, List.of(Fault.values()));
    }
  }

  static void run(TestKafka kafka, DatabaseServer server, Path folder, List<Fault> kinds)
      throws Exception {
    var random = new Random(SEED);
    var faults = new ArrayList<Fault>();
    for (int round = 0; round < ROUNDS; round++) {
      faults.add(kinds.get(round % kinds.size()));
    }
    Collections.shuffle(faults, random);
    try (var run = new FaultRun(Bank.open(kafka, server, FaultRun.PARTITIONS), folder, 2, random)) {
      for (var fault : faults) {
        run.round(fault, INCREMENTS_PER_ROUND);
      }

      run.assertSumsAndDeadLetters();
    }
  }
}
