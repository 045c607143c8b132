package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StageTestDriver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrdersTest {

  private HttpServer service;

  // The test driver runs each batch twice, to simulate a retry after a failure, and checks that the
  // results match.
  private StageTestDriver<Void> check;

  @BeforeEach
  void start() throws IOException {
    service = RiskService.start(0);
    var context =
        new StageContext(
            "check",
            List.of(CheckOrders.ACCEPTED, CheckOrders.REVIEW),
            Map.of("riskService", "http://127.0.0.1:" + service.getAddress().getPort()));
    check = StageTestDriver.inContext(StageProcessor.of(new CheckOrders()), context);
  }

  @AfterEach
  void stop() {
    service.stop(0);
  }

  @Test
  void riskyOrdersGoToTheReview() throws Exception {
    var result = check.process(order("c1", 1_200), order("c2", 99_000));

    assertEquals(
        List.of(CheckOrders.ACCEPTED, CheckOrders.REVIEW),
        result.outputs().stream().map(OutputRecord::topic).toList());
  }

  @Test
  void invalidOrdersDoNotAffectTheOthers() throws Exception {
    var result = check.process("not JSON", order("c1", -1), null, order("c1", 1_200));

    assertEquals(3, result.rejectedRecords().size());
    assertEquals(order("c1", 1_200), result.outputs().get(0).text());
  }

  @Test
  void ordersWaitWhileTheServiceIsDown() {
    service.stop(0);

    assertThrows(ProcessorUnavailableException.class, () -> check.process(order("c1", 1_200)));
  }

  @Test
  void theTotalsOfACustomerSurviveARestart() throws Exception {
    var count = StageTestDriver.withState(new CountOrders());
    count.process(order("c1", 100), order("c2", 5));

    count.restart();

    assertEquals(
        "{\"orders\":2,\"cents\":130}", count.process(order("c1", 30)).outputs().get(0).text());
  }

  private static String order(String customer, long cents) {
    return new Gson().toJson(new Order("o1", customer, cents));
  }
}
