package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StatefulStageProcessor;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderTotalsTest {

  // The stage name, output topics and config, as in pipeline.yaml.
  private static final StageContext CONTEXT =
      new StageContext("totals", List.of("customer-totals"), Map.of());

  private final StageTestDriver<StateSnapshot> stage =
      StageTestDriver.inContext(StatefulStageProcessor.of(new OrderTotals()), CONTEXT);

  @Test
  void theTotalsOfACustomerSurviveARestart() throws Exception {
    process("ada", "{\"cents\": 100}");
    process("bob", "{\"cents\": 5}");

    stage.restart();

    var result = process("ada", "{\"cents\": 30}");
    assertEquals(List.of(), result.rejectedRecords());
    assertEquals("{\"orders\":2,\"cents\":130}", result.outputs().get(0).text());
  }

  @Test
  void invalidOrdersAreRejected() throws Exception {
    assertEquals(1, process("ada", "not JSON").rejectedRecords().size());
    assertEquals(1, process("ada", "{\"item\": \"gift\"}").rejectedRecords().size());
    assertEquals(1, process(null, "{\"cents\": 100}").rejectedRecords().size());
    assertEquals(0, stage.store().size());
  }

  private Result<StateSnapshot> process(String key, String value) throws Exception {
    return stage.process(List.of(stage.record(key, value)));
  }
}
