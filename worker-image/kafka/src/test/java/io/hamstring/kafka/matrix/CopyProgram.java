package io.hamstring.kafka.matrix;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.io.IOException;

/** Copies one topic to another with the library. */
public final class CopyProgram implements Program {
  private final ExactlyOnceProcessor processor;
  private final String outputTopic;

  public CopyProgram(Program.Settings settings) throws IOException {
    outputTopic = settings.output();
    processor =
        ExactlyOnceProcessor.builder(settings.servers(), settings.group())
            .from(settings.input())
            .to(settings.output())
            .clientProperties(settings.client())
            .stateFolder(settings.folder())
            .start((record, output) -> output.send(record.key(), record.value()));
  }

  @Override
  public WorkerReport report() {
    processor
        .failure()
        .ifPresent(
            failure -> {
              throw new IllegalStateException("the program has stopped: " + failure, failure);
            });
    return processor.report();
  }

  @Override
  public void atNextAcknowledgement(Runnable fault) {
    FaultyInterceptor.FAULTS_BY_TOPIC.put(outputTopic, fault);
  }

  @Override
  public void close() {
    processor.close();
  }
}
