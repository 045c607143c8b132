package io.hamstring.stage;

import java.util.List;

/** Passes the records of a batch to a {@link StatefulRecordProcessor}. */
final class StatefulRecordAdapter implements StatefulStageProcessor {

  private final StatefulRecordProcessor processor;
  private List<String> outputTopics = List.of();

  StatefulRecordAdapter(StatefulRecordProcessor processor) {
    this.processor = processor;
  }

  @Override
  public void init(StageContext context) {
    outputTopics = context.outputTopics();
    processor.init(context);
  }

  @Override
  public Result<Void> process(Batch batch, StateStore store) throws Exception {
    return RecordOutput.processEach(
        batch,
        outputTopics,
        (record, output) -> {
          var before = store.snapshot();
          store.advanceTo(record);
          processor.process(record, store, output);
          if (output.isRejected()) {
            store.rollBackTo(before);
          }
        });
  }

  @Override
  public void close() {
    processor.close();
  }
}
