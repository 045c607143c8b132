package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InitializableTest {

  /** Written for 0.6.0, so it resolves only the conflicts that existed in that release. */
  private static final class TwoKinds implements RecordProcessor, StatefulRecordProcessor {
    private int initCalls;

    @Override
    public void init(StageContext context) {
      initCalls++;
    }

    @Override
    public void process(InputRecord record, RecordOutput output) {}

    @Override
    public void process(InputRecord record, StateStore state, RecordOutput output) {}

    @Override
    public void close() {}
  }

  @Test
  void aClassCanImplementTwoStageInterfacesWithoutKnowingLookupTables() {
    var stage = new TwoKinds();

    stage.init(null, LookupTables.NONE);

    assertThat(stage.initCalls).isEqualTo(1);
  }
}
