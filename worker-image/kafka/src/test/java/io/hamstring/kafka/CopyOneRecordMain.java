package io.hamstring.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * A program with the library that copies a record and ends. Arguments: brokers, input, output,
 * state folder.
 */
final class CopyOneRecordMain {

  private CopyOneRecordMain() {}

  public static void main(String[] arguments) throws IOException {
    var copied = new CompletableFuture<Void>();
    var processor =
        ExactlyOnceProcessor.builder(arguments[0], arguments[1])
            .from(arguments[1])
            .to(arguments[2])
            .stateFolder(Path.of(arguments[3]))
            .onFailure(copied::completeExceptionally)
            .start(
                (record, output) -> {
                  output.send(record.key(), record.value());
                  copied.complete(null);
                });
    try (processor) {
      copied.join();
    }
    System.exit(processor.failure().isPresent() ? 1 : 0);
  }
}
