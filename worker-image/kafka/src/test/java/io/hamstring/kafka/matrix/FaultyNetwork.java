package io.hamstring.kafka.matrix;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.matrix.MatrixCase.Fault;
import io.hamstring.kafka.matrix.MatrixCase.Setup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** What happens to the requests of one program on their way to the brokers. Thread-safe. */
final class FaultyNetwork implements BrokerRelay.Interceptor {
  private static final Map<ApiKeys, Integer> OLD_VERSIONS =
      Map.of(
          ApiKeys.INIT_PRODUCER_ID,
          3,
          ApiKeys.ADD_PARTITIONS_TO_TXN,
          3,
          ApiKeys.ADD_OFFSETS_TO_TXN,
          1,
          ApiKeys.TXN_OFFSET_COMMIT,
          3,
          ApiKeys.END_TXN,
          3,
          ApiKeys.PRODUCE,
          7,
          ApiKeys.METADATA,
          8);

  /** What the program has sent on connections that are not those of Kafka's clients. */
  final Set<ApiKeys> ownRequests = ConcurrentHashMap.newKeySet();

  private final Setup setup;
  private final TestKafka kafka;
  private final ThreadLocal<Boolean> isOwnConnection = ThreadLocal.withInitial(() -> false);
  private volatile Fault fault;
  private volatile boolean hasHit;
  private volatile boolean isLeaderAway;
  private volatile boolean hasOpenRecords;
  private volatile String transactionalId;

  FaultyNetwork(Setup setup, TestKafka kafka) {
    this.setup = setup;
    this.kafka = kafka;
  }

  void begin(Fault next) {
    fault = next;
  }

  void leaderHasLeft() {
    isLeaderAway = true;
  }

  void repair() {
    fault = null;
  }

  /** Whether the fault has met a request. */
  boolean hasHit() {
    return hasHit;
  }

  /** That of the latest commit. */
  String transactionalId() {
    return transactionalId;
  }

  @Override
  public byte[] exchange(byte[] request, BrokerRelay.Broker broker) throws IOException {
    var body = ByteBuffer.wrap(request);
    var header = RequestHeader.parse(body);
    var api = header.apiKey();
    if (setup.hasOldRequests() && header.apiVersion() > newestVersion(api)) {
      throw new IOException("not offered: " + header);
    }
    observe(header, new ByteBufferAccessor(body));
    var current = fault;
    if (current != null && meets(current, api)) {
      hasHit = true;
      switch (current) {
        case FENCED_COMMIT -> {
          repair();
          kafka.fenceProducer(transactionalId);
          return broker.send(request);
        }
        case LOST_WRITE_ANSWERS, LOST_COMMIT_ANSWERS -> broker.send(request);
        default -> {
          // The request itself is lost.
        }
      }
      return null;
    }
    if (api == ApiKeys.PRODUCE || api == ApiKeys.END_TXN) {
      hasOpenRecords = api == ApiKeys.PRODUCE;
    }
    var answer = broker.send(request);
    return api == ApiKeys.API_VERSIONS && setup.hasOldRequests()
        ? withOldVersions(header, answer)
        : answer;
  }

  private void observe(RequestHeader header, ByteBufferAccessor body) {
    if (header.apiKey() == ApiKeys.API_VERSIONS) {
      isOwnConnection.set(
          new ApiVersionsRequestData(body, header.apiVersion())
              .clientSoftwareName()
              .equals("hamstring"));
    } else if (isOwnConnection.get()) {
      ownRequests.add(header.apiKey());
    } else if (header.apiKey() == ApiKeys.END_TXN) {
      transactionalId = new EndTxnRequestData(body, header.apiVersion()).transactionalId();
    }
  }

  private boolean meets(Fault current, ApiKeys api) {
    boolean isCommit = api == ApiKeys.END_TXN && hasOpenRecords;
    return switch (current) {
      case CUT -> true;
      case LOST_WRITE_ANSWERS -> api == ApiKeys.PRODUCE;
      // Nothing may end the transaction before its partition has lost the leader.
      case LOST_MARKER -> isCommit || (api == ApiKeys.INIT_PRODUCER_ID && !isLeaderAway);
      case LOST_COMMIT_ANSWERS, FENCED_COMMIT -> isCommit;
      case LOST_MARKER_OF_DEAD_SENDER -> api == ApiKeys.INIT_PRODUCER_ID && !isLeaderAway;
      case FEWER_PARTITIONS, DEAD_SENDER, BLOCKED_SENDER -> false;
    };
  }

  private int newestVersion(ApiKeys api) {
    return api == ApiKeys.DESCRIBE_TRANSACTIONS && setup.lacksDescribe()
        ? -1
        : OLD_VERSIONS.getOrDefault(api, Integer.MAX_VALUE);
  }

  private byte[] withOldVersions(RequestHeader request, byte[] answer) {
    var offer =
        (ApiVersionsResponseData)
            AbstractResponse.parseResponse(ByteBuffer.wrap(answer), request).data();
    if (offer.errorCode() != Errors.NONE.code()) {
      return answer;
    }
    for (var api : offer.apiKeys()) {
      api.setMaxVersion(
          (short) Math.min(api.maxVersion(), newestVersion(ApiKeys.forId(api.apiKey()))));
    }
    offer.apiKeys().removeIf(api -> api.maxVersion() < 0);
    offer.finalizedFeatures().clear();
    offer
        .supportedFeatures()
        .removeIf(
            feature -> setup == Setup.OTHER_PRODUCT || !feature.name().equals("metadata.version"));
    var header = request.toResponseHeader();
    return RequestUtils.serialize(
            header.data(), header.headerVersion(), offer, request.apiVersion())
        .array();
  }
}
