package io.hamstring.stage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageInitializerTest {

  private final List<String> calls = new ArrayList<>();

  private class Plain implements RecordProcessor {
    @Override
    public void init(StageContext context) {
      calls.add("plain");
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {}
  }

  private class WithTables implements StatefulRecordProcessor {
    @Override
    public void init(StageContext context, LookupTables tables) {
      calls.add("tables");
    }

    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {}
  }

  @Test
  void theOverriddenMethodIsCalledOnce() {
    StageTestDriver.of(new Plain());
    StageTestDriver.withState(new WithTables());

    assertThat(calls).containsExactly("plain", "tables");
  }

  @Test
  void classWithBothMethodsIsRefusedBeforeEitherIsCalled() {
    var inherited =
        new Plain() {
          @Override
          public void init(StageContext context, LookupTables tables) {
            calls.add("tables");
          }
        };
    var stateful =
        new WithTables() {
          @Override
          public void init(StageContext context) {
            calls.add("plain");
          }
        };

    assertThatThrownBy(() -> StageTestDriver.of(inherited))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("move the code of " + Plain.class.getName());
    assertThatThrownBy(() -> StageTestDriver.withState(stateful)).hasMessageContaining("has both");
    assertThat(calls).isEmpty();
  }

  /** Frameworks wrap stages in proxies, for example for transactions. */
  @Test
  void proxyIsNotTakenForAClassWithBothMethods() {
    var target = new Plain();
    var proxy =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RecordProcessor.class},
            (self, method, arguments) -> method.invoke(target, arguments));

    StageTestDriver.of((RecordProcessor) proxy);

    assertThat(calls).containsExactly("plain");
  }
}
