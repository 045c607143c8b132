package io.hamstring.clickhouse;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hamstring.broker.ClickHouseServer;
import java.nio.file.Path;

/** Starts a ClickHouse server, or skips the test if none is installed. */
public final class TestClickHouse {

  public static final String PASSWORD = "pass word/&?";

  private TestClickHouse() {}

  public static ClickHouseServer start(Path folder) {
    return start(new ClickHouseServer(folder.resolve("clickhouse"), PASSWORD));
  }

  public static ClickHouseServer start(ClickHouseServer server) {
    assumeTrue(
        ClickHouseServer.program().isPresent(), "there is no clickhouse-server on this machine");
    server.start();
    return server;
  }
}
