package io.hamstring.operator.kafka.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Linux ignores connections to a port whose queue is full, as a lost node does. */
@EnabledOnOs(OS.LINUX)
class ImpatientSelectorTest {
  @Test
  void onlyAConnectionThatNoKernelAcceptsIsGivenUp() throws IOException {
    var config = new AdminClientConfig(Map.of("bootstrap.servers", "127.0.0.1:1"));
    var log = new LogContext();
    var channels = ClientUtils.createChannelBuilder(config, Time.SYSTEM, log);
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var selector =
            new ImpatientSelector(config, channels, MemoryPool.NONE, new BrokerRouting(), log)) {
      var address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
      var ids = List.of("1", "2", "3", "4", "5");
      for (var id : ids) {
        selector.connect(
            id, address, Selector.USE_DEFAULT_BUFFER_SIZE, Selector.USE_DEFAULT_BUFFER_SIZE);
      }

      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () -> {
                selector.poll(60_000);
                return selector.disconnected().containsKey("5");
              });

      assertThat(selector.channel("5")).isNull();
      assertThat(selector.isChannelReady("1")).isTrue();
    }
  }
}
