package io.hamstring.worker.sql;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.MySqlServer;
import io.hamstring.broker.MySqlServer.Product;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.worker.sql.FaultRun.Fault;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The crashes and freezes of {@link SqlRandomFaultsTest}, on MySQL and MariaDB. */
@Tag("nightly")
@Tag("mysql")
@ExtendWith(SharedKafkaExtension.class)
class MySqlRandomFaultsTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @ParameterizedTest
  @EnumSource
  void theSumsAreThoseOfTheModel(Product product, TestKafka kafka) throws Exception {
    assumeTrue(product.isInstalled(), "run .ci/tools mysql");
    var faults = EnumSet.complementOf(EnumSet.of(Fault.DATABASE_RESTORE, Fault.POOLER_CRASH));
    try (var server = new MySqlServer(product, Bank.PASSWORD)) {
      server.start();
      SqlRandomFaultsTest.run(kafka, server, folder, List.copyOf(faults));
    }
  }
}
