package io.hamstring.spring;

import static io.hamstring.spring.TestShop.await;
import static io.hamstring.spring.TestShop.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.MySqlServer;
import io.hamstring.broker.MySqlServer.Product;
import io.hamstring.spring.ShopApplication.Code;
import io.hamstring.spring.ShopApplication.Container;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Like {@link MovedListenerTest}, on MySQL and MariaDB with their default isolation. */
@Tag("nightly")
@Tag("mysql")
class MySqlMovedListenerTest {

  private static final String TABLES =
      "CREATE TABLE booking (id bigint); CREATE TABLE seller (id bigint PRIMARY KEY); INSERT INTO seller VALUES (1)";

  @TempDir static Path folder;
  private static BrokerProcess kafka;

  @BeforeAll
  static void startKafka() throws IOException {
    kafka = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("kafka")));
  }

  @AfterAll
  static void stopKafka() {
    kafka.close();
  }

  @ParameterizedTest
  @EnumSource
  void aReadAfterALockSeesTheRowsOfItsLastHolder(Product product) throws Exception {
    assumeTrue(product.isInstalled(), "run .ci/tools mysql");
    try (var server = new MySqlServer(product, TestShop.PASSWORD)) {
      server.start();

      assertThat(invoiceNumbers(server, Container.SINK))
          .isEqualTo(invoiceNumbers(server, Container.LISTENER))
          .isEqualTo(ids(0, 200));
    }
  }

  /** For each record, another transaction gets the seller's lock first. */
  private static List<Long> invoiceNumbers(MySqlServer server, Container container)
      throws Exception {
    var shop = TestShop.create(kafka, server, folder, TABLES);
    Code code =
        (beans, id) -> {
          beans.service().bookNextNumberApart();
          beans.service().bookNextNumber();
        };
    var application = shop.start(container, code);
    try (application) {
      for (long end : List.of(25L, 50L, 75L, 100L)) {
        shop.sendInTransaction(ids(end - 25, end));
        await().until(() -> shop.rows().size() >= 2 * end);
      }
    }
    return shop.rows();
  }
}
