package io.hamstring.broker;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A proxy between clients and local brokers that lets a test delay, drop or modify messages. It
 * rewrites the brokers' addresses in all responses, so clients cannot bypass it.
 */
public final class BrokerRelay implements AutoCloseable {
  private static final short SASL_HANDSHAKE = 17;
  private static final byte[] HOST = ServerProcess.HOST.getBytes(StandardCharsets.US_ASCII);
  private static final Interceptor FORWARD = (request, broker) -> broker.send(request);

  private final Map<Integer, ServerSocket> listeners = new LinkedHashMap<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final SocketFactory toBrokers;
  private final Executor threads;
  private volatile Duration roundTrip = Duration.ZERO;

  /** A delayed response. An empty message marks the end of a connection's responses. */
  private record Answer(byte[] message, long dueAt) {}

  /** Receives each request, without its length prefix, on the thread of its connection. */
  @FunctionalInterface
  public interface Interceptor {
    /**
     * Handles one request.
     *
     * @return the response, or null to leave the connection silent from now on
     * @throws IOException to close the connection
     */
    byte[] exchange(byte[] request, Broker broker) throws IOException, InterruptedException;
  }

  /** Sends a request to the broker that it was addressed to. */
  @FunctionalInterface
  public interface Broker {
    byte[] send(byte[] request) throws IOException;
  }

  /**
   * Delays each request by {@code roundTrip}. The requests of a connection are handled one at a
   * time, so their delays add up.
   */
  public static Interceptor slowNetwork(Duration roundTrip) {
    return (request, broker) -> {
      Thread.sleep(roundTrip.toMillis());
      return broker.send(request);
    };
  }

  /** A broker that responds to every request with this error. */
  public static Broker refusing(Errors error) {
    return request -> {
      var body = ByteBuffer.wrap(request);
      var header = RequestHeader.parse(body);
      short version = header.apiVersion();
      var response =
          AbstractRequest.parseRequest(header.apiKey(), version, new ByteBufferAccessor(body))
              .request
              .getErrorResponse(error.exception());
      var reply = header.toResponseHeader();
      return RequestUtils.serialize(reply.data(), reply.headerVersion(), response.data(), version)
          .array();
    };
  }

  /** Makes each SASL login take this much longer. */
  public static Interceptor slowLogin(Supplier<Duration> delay) {
    return (request, broker) -> {
      if (ByteBuffer.wrap(request).getShort() == SASL_HANDSHAKE) {
        Thread.sleep(delay.get().toMillis());
      }
      return broker.send(request);
    };
  }

  /**
   * Starts a relay with a listener for each broker.
   *
   * @param servers the addresses of all brokers, separated by commas
   * @param tls the TLS context for the connections to both clients and brokers; null for plaintext
   * @param threads must provide a thread for each broker and each connection
   */
  public BrokerRelay(String servers, SSLContext tls, Interceptor interceptor, Executor threads)
      throws IOException {
    this(servers, tls, threads, _ -> interceptor);
  }

  private BrokerRelay(
      String servers, SSLContext tls, Executor threads, Function<String, Interceptor> interceptors)
      throws IOException {
    this.threads = threads;
    toBrokers = tls == null ? SocketFactory.getDefault() : tls.getSocketFactory();
    var toClients = tls == null ? ServerSocketFactory.getDefault() : tls.getServerSocketFactory();
    for (var server : servers.split(",")) {
      int port = portOf(server);
      listeners.put(
          port, toClients.createServerSocket(0, 50, InetAddress.getByName(ServerProcess.HOST)));
    }
    for (var server : servers.split(",")) {
      threads.execute(() -> accept(portOf(server), interceptors.apply(server)));
    }
  }

  /** A relay that intercepts only the requests to one of the brokers. */
  public static BrokerRelay intercepting(
      String servers, String server, Interceptor interceptor, Executor threads) throws IOException {
    return new BrokerRelay(
        servers, null, threads, target -> target.equals(server) ? interceptor : FORWARD);
  }

  /**
   * A relay that delays each response to simulate network latency. Unlike with {@link
   * #slowNetwork}, several requests of a connection can be in transit at the same time.
   */
  public static BrokerRelay distant(String servers, Duration roundTrip, Executor threads)
      throws IOException {
    var relay = new BrokerRelay(servers, null, FORWARD, threads);
    relay.roundTrip = roundTrip;
    return relay;
  }

  public String bootstrapServers() {
    return listeners.values().stream()
        .map(listener -> ServerProcess.HOST + ":" + listener.getLocalPort())
        .collect(Collectors.joining(","));
  }

  private void accept(int brokerPort, Interceptor interceptor) {
    var listener = listeners.get(brokerPort);
    try {
      while (!listener.isClosed()) {
        var client = listener.accept();
        sockets.add(client);
        threads.execute(() -> serve(client, brokerPort, interceptor));
      }
    } catch (IOException expected) {
      // The relay was closed.
    }
  }

  /** Sends a request to one of the relayed brokers on a new connection, without interception. */
  public byte[] sendTo(String server, byte[] request) throws IOException {
    try (var broker = toBrokers.createSocket(ServerProcess.HOST, portOf(server))) {
      write(broker, request);
      return withOwnPorts(read(broker));
    }
  }

  private static int portOf(String server) {
    return Integer.parseInt(server.substring(server.indexOf(':') + 1));
  }

  /** Serves one connection. Like a broker, it handles the requests sequentially. */
  private void serve(Socket client, int brokerPort, Interceptor interceptor) {
    var inTransit = new LinkedBlockingQueue<Answer>();
    if (!roundTrip.isZero()) {
      threads.execute(() -> deliver(inTransit, client));
    }
    try (client;
        var broker = toBrokers.createSocket(ServerProcess.HOST, brokerPort)) {
      client.setTcpNoDelay(true);
      broker.setTcpNoDelay(true);
      Broker forward =
          request -> {
            write(broker, request);
            return withOwnPorts(read(broker));
          };
      var answer = interceptor.exchange(read(client), forward);
      while (answer != null) {
        if (roundTrip.isZero()) {
          write(client, answer);
        } else {
          inTransit.add(new Answer(answer, System.nanoTime() + roundTrip.toNanos()));
        }
        answer = interceptor.exchange(read(client), forward);
      }
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException expected) {
      // One side has closed the connection.
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } finally {
      inTransit.add(new Answer(new byte[0], 0));
      sockets.remove(client);
    }
  }

  private static void deliver(BlockingQueue<Answer> inTransit, Socket client) {
    try {
      for (var next = inTransit.take(); next.message.length > 0; next = inTransit.take()) {
        TimeUnit.NANOSECONDS.sleep(next.dueAt - System.nanoTime());
        write(client, next.message);
      }
    } catch (IOException expected) {
      // The client has closed the connection.
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Replaces the brokers' ports in a response with the relay's. No parsing is needed, because the
   * port directly follows the host in every response version.
   */
  private byte[] withOwnPorts(byte[] answer) {
    var buffer = ByteBuffer.wrap(answer);
    for (int at = HOST.length; at + Integer.BYTES <= answer.length; at++) {
      if (Arrays.equals(answer, at - HOST.length, at, HOST, 0, HOST.length)
          && listeners.containsKey(buffer.getInt(at))) {
        buffer.putInt(at, listeners.get(buffer.getInt(at)).getLocalPort());
      }
    }
    return answer;
  }

  private static byte[] read(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    var message = new byte[in.readInt()];
    in.readFully(message);
    return message;
  }

  private static void write(Socket socket, byte[] message) throws IOException {
    var framed = ByteBuffer.allocate(Integer.BYTES + message.length);
    socket.getOutputStream().write(framed.putInt(message.length).put(message).array());
  }

  /** Closes all connections, as a restart of the brokers does. */
  public void disconnectClients() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    for (var listener : listeners.values()) {
      listener.close();
    }
    disconnectClients();
  }
}
