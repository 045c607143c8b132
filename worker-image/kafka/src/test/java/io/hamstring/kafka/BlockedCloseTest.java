package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a close which does not return holds nothing else up. No broker answers. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
class BlockedCloseTest {

  @AutoClose private final ServerSocket silent;
  private final String servers;
  private final CompletableFuture<Void> endOfTest = new CompletableFuture<>();

  BlockedCloseTest() throws IOException {
    silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    servers = "127.0.0.1:" + silent.getLocalPort();
  }

  @AfterEach
  void release() {
    endOfTest.complete(null);
  }

  @Test
  void anAdminClientIsClosedAlthoughItsThreadIsBlocked() throws Exception {
    var admin = Admin.create(Map.of("bootstrap.servers", servers));
    var cancelled = new CompletableFuture<Throwable>();
    admin
        .describeCluster()
        .nodes()
        .whenComplete(
            (nodes, failure) -> {
              cancelled.complete(failure);
              endOfTest.join();
            });

    AdminClients.close(admin);

    assertThat(cancelled.get()).isNotNull();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void theListenerGetsABrokenClassAlthoughTheProcessorDoesNotClose(@TempDir Path folder)
      throws Exception {
    var failure = new CompletableFuture<Throwable>();
    // With TLS, nothing asks the port for its protocol.
    var client =
        Map.of(
            "security.protocol", "SSL",
            "max.block.ms", "100",
            "interceptor.classes", BrokenInterceptor.class.getName());

    try (var processor =
        ExactlyOnceProcessor.builder(servers, "group")
            .from("in")
            .clientProperties(client)
            .stateFolder(folder)
            .shutdownTimeout(Duration.ZERO)
            .onFailure(failure::complete)
            .startBatches(new NeverClosed())) {

      assertThat(failure.get())
          .hasMessageContainingAll("cannot load " + BrokenInterceptor.class.getName(), "no agent");
      assertThat(processor.report().live()).isFalse();
    }
  }

  private static final class BrokenInterceptor {
    static {
      findAgent();
    }

    private static void findAgent() {
      throw new IllegalStateException("no agent");
    }
  }

  private final class NeverClosed implements StageProcessor<Void> {

    @Override
    public Result<Void> process(Batch batch, Void state) {
      return new Result.Builder().build();
    }

    @Override
    public void close() {
      endOfTest.join();
    }
  }
}
