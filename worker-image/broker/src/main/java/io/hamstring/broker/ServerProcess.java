package io.hamstring.broker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A server in its own process. It keeps ports and data when it is restarted, and exits when this
 * JVM ends for any reason. Use it from one thread at a time.
 */
public abstract class ServerProcess implements AutoCloseable {

  static final String HOST = "127.0.0.1";

  // On two busy cores a broker needs about 2 s to stop.
  private static final Duration STOP_BOUND = Duration.ofSeconds(20);

  // Below the range for outgoing connections (from 32768 on Linux). Otherwise the system could give
  // the port of a stopped server to a client, and the server could not restart.
  private static final int FIRST_PORT = 15_000;
  private static final int BEYOND_PORTS = 32_000;

  private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

  ChildProcess process;

  /** Starts the process without waiting. */
  abstract void launch();

  /** Waits until the server answers. Throws an exception with the reason if it does not start. */
  abstract void awaitReady();

  /** Returns false if the process ends, or the time is over, before {@code probe} stops failing. */
  boolean answersWithin(Duration time, Callable<?> probe) {
    var end = Instant.now().plus(time);
    do {
      try {
        probe.call();
        return true;
      } catch (Exception notYet) {
        process.waitFor(PROBE_INTERVAL);
      }
    } while (process.isAlive() && Instant.now().isBefore(end));
    return false;
  }

  /** Starts or restarts the server and waits until it is ready; does nothing if it is running. */
  public void start() {
    if (!isRunning()) {
      launch();
      awaitReady();
    }
  }

  /** Whether the process exists, even if it is paused. */
  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** The process ID, which changes with each start. */
  public long pid() {
    return process.pid();
  }

  /** Stops the server with SIGTERM, and kills it if this takes longer than 20 s. */
  public void stop() {
    if (isRunning()) {
      process.resume();
      process.terminate();
      if (!process.waitFor(STOP_BOUND)) {
        kill();
      }
    }
  }

  public void kill() {
    if (isRunning()) {
      process.kill();
      process.waitFor(STOP_BOUND);
    }
  }

  /** Pauses the process with SIGSTOP: connections stay open, but the server does not answer. */
  public void pause() {
    process.pause();
  }

  public void resume() {
    process.resume();
  }

  /** Kills the server. Its data is kept. */
  @Override
  public void close() {
    kill();
  }

  /** Returns different ports that are free now. */
  public static int[] freePorts(int count) {
    var ports =
        ThreadLocalRandom.current()
            .ints(1_000, FIRST_PORT, BEYOND_PORTS)
            .distinct()
            .filter(port -> isFree(HOST, port))
            .limit(count)
            .toArray();
    if (ports.length < count) {
      throw new IllegalStateException("too few ports of this machine are free for a server");
    }
    return ports;
  }

  /** Whether no other program uses the port of this loopback address. */
  public static boolean isFree(String address, int port) {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getByName(address), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
