package io.hamstring.e2e.scale;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Makes simulated workers static members of their consumer groups. This class sends the heartbeat
 * requests directly, because thousands of real consumers would take CPU time from the operator. The
 * broker's session timeout must be longer than the benchmark.
 */
record GroupJoiner(String broker) {

  private static final int TIMEOUT_MS = 60_000;

  /**
   * Joins the workers to their groups, and blocks until each has been assigned its partition. The
   * operator must already have created the topics.
   */
  void join(List<SimulatedWorker> workers) {
    var address = URI.create("kafka://" + broker);
    var waiting = new ArrayList<>(workers.stream().map(GroupJoiner::firstHeartbeat).toList());
    try (var socket = new Socket(address.getHost(), address.getPort())) {
      socket.setSoTimeout(TIMEOUT_MS);
      Waiting.until(
          "the partitions of " + workers.getFirst().id().pipeline(),
          Duration.ofMillis(100),
          () -> {
            waiting.removeIf(heartbeat -> getsPartition(socket, heartbeat));
            return waiting.isEmpty();
          });
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static ConsumerGroupHeartbeatRequestData firstHeartbeat(SimulatedWorker worker) {
    return new ConsumerGroupHeartbeatRequestData()
        .setGroupId(worker.group())
        .setMemberId(worker.id().pod())
        .setInstanceId(worker.id().instanceId())
        .setRebalanceTimeoutMs(TIMEOUT_MS)
        .setSubscribedTopicNames(List.of(worker.input()))
        .setTopicPartitions(List.of());
  }

  private static boolean getsPartition(Socket socket, ConsumerGroupHeartbeatRequestData heartbeat) {
    var answer = send(socket, heartbeat);
    var failure = Errors.forCode(answer.errorCode()).exception();
    if (failure instanceof RetriableException) {
      return false;
    }
    if (failure != null) {
      throw failure;
    }
    heartbeat.setMemberEpoch(answer.memberEpoch());
    return answer.assignment() != null && !answer.assignment().topicPartitions().isEmpty();
  }

  private static ConsumerGroupHeartbeatResponseData send(
      Socket socket, ConsumerGroupHeartbeatRequestData heartbeat) {
    var request = new ConsumerGroupHeartbeatRequest.Builder(heartbeat).build();
    var header = new RequestHeader(request.apiKey(), request.version(), heartbeat.instanceId(), 0);
    var bytes = request.serializeWithHeader(header);
    int size = bytes.remaining();
    try {
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(bytes).array());
      var input = new DataInputStream(socket.getInputStream());
      var answer = ByteBuffer.wrap(input.readNBytes(input.readInt()));
      return (ConsumerGroupHeartbeatResponseData)
          AbstractResponse.parseResponse(answer, header).data();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
