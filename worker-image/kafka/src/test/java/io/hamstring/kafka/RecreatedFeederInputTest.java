package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.FeederClient.Offsets;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a feeder's offset from a stand-in for a broker whose log has the offsets 2 to 5. */
class RecreatedFeederInputTest {

  private static final String HOST = "127.0.0.1";
  private static final Partition INPUT = new Partition("changes", 0);
  private static final Map<ApiKeys, Integer> VERSIONS =
      Map.of(
          ApiKeys.METADATA, 12,
          ApiKeys.DESCRIBE_CLUSTER, 1,
          ApiKeys.FIND_COORDINATOR, 3,
          ApiKeys.OFFSET_FETCH, 7,
          ApiKeys.LIST_OFFSETS, 7);

  private final Uuid topicId = new Uuid(1, 2);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private ServerSocket listener;
  private volatile OffsetFetchResponsePartition committed;

  @BeforeEach
  void listen() throws IOException {
    listener = new ServerSocket(0, 50, InetAddress.getByName(HOST));
    threads.execute(this::accept);
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "of the deleted topic and beyond the end, here,  former,  9, 2",
    "of the deleted topic and within the log, here,  former,  5, 2",
    "of this topic,                           here,  current, 5, 5",
    "ahead of an older high watermark,        here,  current, 9, 9",
    "translated by a mirror,                  other, former,  5, 5",
    "committed by another client,             '',    '',      5, 5"
  })
  void onlyAnOffsetOfADeletedTopicCountsAsTheLogStart(
      String name, String cluster, String topic, long offset, long expected, @TempDir Path folder)
      throws IOException {
    var id = topic.equals("current") ? topicId.toString() : topic;
    committed =
        new OffsetFetchResponsePartition()
            .setCommittedOffset(offset)
            .setMetadata(OffsetMetadata.NONE.withTopic(cluster, id, 0).encoded());
    var client =
        new KafkaClientFactory(
                new WorkerSettingsBuilder()
                    .bootstrapServers(HOST + ":" + listener.getLocalPort())
                    .build(),
                TestWorkerSettings.incarnation("reader"),
                RestartCounter.openAndIncrement(folder, Instant.EPOCH),
                new SimpleMeterRegistry())
            .feederClient();
    try {
      assertThat(client.offsets(new Feeder("feed", "group", List.of(INPUT.topic()), "table")))
          .isEqualTo(new Offsets(Map.of(INPUT, 5L), Map.of(INPUT, expected)));
    } finally {
      client.close();
    }
  }

  private void accept() {
    try {
      while (!listener.isClosed()) {
        var connection = listener.accept();
        threads.execute(() -> serve(connection));
      }
    } catch (IOException expected) {
      // The test has ended.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      var in = new DataInputStream(connection.getInputStream());
      while (!connection.isClosed()) {
        var request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        var header = RequestHeader.parse(request);
        var responseHeader = header.toResponseHeader();
        var response =
            RequestUtils.serialize(
                responseHeader.data(),
                responseHeader.headerVersion(),
                responseTo(header, request),
                header.apiVersion());
        var framed = ByteBuffer.allocate(Integer.BYTES + response.remaining());
        connection
            .getOutputStream()
            .write(framed.putInt(response.remaining()).put(response).array());
      }
    } catch (IOException expected) {
      // The client has closed the connection.
    }
  }

  private ApiMessage responseTo(RequestHeader header, ByteBuffer body) throws IOException {
    int port = listener.getLocalPort();
    return switch (header.apiKey()) {
      case API_VERSIONS -> apiVersions();
      case METADATA -> metadata(port);
      case DESCRIBE_CLUSTER -> {
        var cluster = new DescribeClusterResponseData().setClusterId("here").setControllerId(0);
        cluster.brokers().add(new DescribeClusterBroker().setHost(HOST).setPort(port));
        yield cluster;
      }
      case FIND_COORDINATOR -> new FindCoordinatorResponseData().setHost(HOST).setPort(port);
      case OFFSET_FETCH ->
          new OffsetFetchResponseData()
              .setTopics(
                  List.of(
                      new OffsetFetchResponseTopic()
                          .setName(INPUT.topic())
                          .setPartitions(List.of(committed))));
      case LIST_OFFSETS ->
          offsets(new ListOffsetsRequestData(new ByteBufferAccessor(body), header.apiVersion()));
      default -> throw new IOException("unexpected request " + header);
    };
  }

  private static ApiMessage apiVersions() {
    var response = new ApiVersionsResponseData();
    VERSIONS.forEach(
        (api, version) ->
            response
                .apiKeys()
                .add(
                    new ApiVersionsResponseData.ApiVersion()
                        .setApiKey(api.id)
                        .setMaxVersion(version.shortValue())));
    return response;
  }

  private ApiMessage metadata(int port) {
    var response = new MetadataResponseData().setClusterId("here").setControllerId(0);
    response.brokers().add(new MetadataResponseBroker().setHost(HOST).setPort(port));
    response
        .topics()
        .add(
            new MetadataResponseTopic()
                .setName(INPUT.topic())
                .setTopicId(topicId)
                .setPartitions(List.of(new MetadataResponsePartition())));
    return response;
  }

  private static ApiMessage offsets(ListOffsetsRequestData request) {
    long timestamp = request.topics().get(0).partitions().get(0).timestamp();
    var partition =
        new ListOffsetsPartitionResponse()
            .setOffset(timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP ? 2 : 5);
    var topic =
        new ListOffsetsTopicResponse().setName(INPUT.topic()).setPartitions(List.of(partition));
    return new ListOffsetsResponseData().setTopics(List.of(topic));
  }
}
