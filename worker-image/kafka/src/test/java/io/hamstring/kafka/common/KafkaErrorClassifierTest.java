package io.hamstring.kafka.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;

class KafkaErrorClassifierTest {

  /**
   * Compares the classification of every broker error with the file. If a new client adds an error,
   * the test fails until the error is added to the file.
   */
  @Test
  void everyBrokerErrorHasTheExpectedKindForEachOperation() throws IOException {
    assertThat(actualKinds()).isEqualTo(expectedKinds());
  }

  @Test
  void anInstanceIdThatTheMemberOwnsItselfIsNoConflict() {
    var text =
        "Static member tDTJ with instance id hamstring_default_w_1 cannot join the group because"
            + " the instance id is owned by %s member.";
    var own = Errors.UNRELEASED_INSTANCE_ID.exception(text.formatted("tDTJ"));
    var foreign = Errors.UNRELEASED_INSTANCE_ID.exception(text.formatted("tDTJ2"));

    assertThat(kind(KafkaOperation.POLL, own)).isEqualTo(FailureKind.MEMBERSHIP_LOST);
    assertThat(kind(KafkaOperation.POLL, foreign)).isEqualTo(FailureKind.INSTANCE_FENCED);
  }

  @Test
  void aClassThatFailedToLoadEndsTheWorkerInsteadOfCountingAsAnOutage() {
    for (int attempt = 0; attempt < 2; attempt++) {
      // The client wraps whatever a codec throws.
      var failure = new KafkaException(catchThrowable(Codec::new));

      assertThatThrownBy(() -> KafkaErrorClassifier.toFailedCall(KafkaOperation.SEND, failure))
          .isInstanceOf(Error.class)
          .hasMessageContainingAll("cannot load " + Codec.class.getName(), "no such folder")
          .hasCause(failure);
    }
  }

  private static final class Codec {
    static {
      unpack();
    }

    private static void unpack() {
      throw new IllegalStateException("no such folder");
    }
  }

  @Test
  void aFailedAbortAlwaysMeansThatTheProducerIsLost() {
    assertThat(Errors.values())
        .filteredOn(error -> error != Errors.NONE)
        .allMatch(
            error -> kind(KafkaOperation.ABORT, error.exception()) == FailureKind.PRODUCER_LOST);
  }

  @Test
  void aFailedLoginIsDescribedWithoutItsStackTrace() {
    var oauth =
        new LoginException(
            "Read timed out\n\tat org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever"
                + ".retrieve(DefaultJwtRetriever.java:82)\n");
    var other = new LoginException("no keytab\n\tat org.example.Login.login(Login.java:1)\n");

    assertThat(KafkaErrorClassifier.detail(KafkaOperation.OPEN_PRODUCER, new KafkaException(oauth)))
        .startsWith("opening the producer: cannot get an access token: ")
        .endsWith("LoginException: Read timed out");
    assertThat(KafkaErrorClassifier.detail(KafkaOperation.OPEN_PRODUCER, other))
        .isEqualTo("opening the producer: LoginException: no keytab");
  }

  @Test
  void aCommitWithoutResponseIsInDoubt() {
    assertThat(kind(KafkaOperation.COMMIT, new TimeoutException("max.block.ms")))
        .isEqualTo(FailureKind.COMMIT_IN_DOUBT);
    assertThat(
            kind(
                KafkaOperation.COMMIT,
                new InterruptException("waiting", new InterruptedException())))
        .isEqualTo(FailureKind.COMMIT_IN_DOUBT);
    Thread.interrupted();
  }

  @Test
  void aTransactionThatCanOnlyBeAbortedIsNotInDoubt() {
    var late = new TimeoutException("Expiring 3 record(s)");
    var abortable = new TransactionAbortableException("exhausted", late);

    assertThat(kind(KafkaOperation.COMMIT, abortable)).isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(kind(KafkaOperation.COMMIT, new KafkaException("error state", abortable)))
        .isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(
            kind(
                KafkaOperation.COMMIT,
                new KafkaException("error state", new CommitFailedException())))
        .isEqualTo(FailureKind.COMMIT_REFUSED);
    assertThat(
            kind(
                KafkaOperation.COMMIT,
                new KafkaException("error state", new RecordTooLargeException("large"))))
        .isEqualTo(FailureKind.RECORD_REJECTED);
  }

  @Test
  void theCauseOfATimeoutDecidesIfItIsMoreSpecific() {
    assertThat(
            kind(
                KafkaOperation.SEND,
                new TimeoutException("late", new UnknownTopicOrPartitionException("t"))))
        .isEqualTo(FailureKind.TOPIC_MISSING);
    assertThat(
            kind(
                KafkaOperation.POLL,
                new TimeoutException("late", new UnstableOffsetCommitException("pending"))))
        .isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(
            kind(
                KafkaOperation.OPEN_CONSUMER,
                new ExecutionException(Errors.GROUP_AUTHORIZATION_FAILED.exception())))
        .isEqualTo(FailureKind.NOT_AUTHORIZED);
  }

  @Test
  void anUnresolvableNameIsAnOutageButAnInvalidSettingIsNot() {
    assertThat(
            kind(
                KafkaOperation.OPEN_CONSUMER,
                configurationError("no-such-host.invalid:9092", "earliest")))
        .isEqualTo(FailureKind.TRANSPORT_LOST);
    assertThat(
            kind(KafkaOperation.OPEN_CONSUMER, configurationError("localhost:9092", "sometimes")))
        .isEqualTo(FailureKind.MISCONFIGURED);
    assertThat(kind(KafkaOperation.OPEN_CONSUMER, configurationError("no port", "earliest")))
        .isEqualTo(FailureKind.MISCONFIGURED);
  }

  @Test
  void aTransactionTimeoutAboveTheBrokersLimitIsMisconfigured() {
    var asTheClientSaysIt =
        new KafkaException(
            "Unexpected error in InitProducerIdResponse; "
                + Errors.INVALID_TRANSACTION_TIMEOUT.message());

    assertThat(kind(KafkaOperation.OPEN_PRODUCER, asTheClientSaysIt))
        .isEqualTo(FailureKind.MISCONFIGURED);
  }

  @Test
  void anExceptionOfTheRebalanceListenerIsUnwrapped() {
    var thrown = new KafkaCallException(FailureKind.OFFSETS_LOST, "gone", null);
    var wrapped = new KafkaException("User rebalance callback throws an error", thrown);

    assertThat(KafkaErrorClassifier.toFailedCall(KafkaOperation.POLL, wrapped)).isSameAs(thrown);
  }

  @Test
  void theDetailNamesTheOperationAndEachCauseOnce() {
    var failure = new TimeoutException("late", new ConfigException("no such thing"));

    assertThat(KafkaErrorClassifier.detail(KafkaOperation.SEND, failure))
        .isEqualTo("sending records: TimeoutException: late: ConfigException: no such thing");
  }

  private static FailureKind kind(KafkaOperation call, Throwable failure) {
    return KafkaErrorClassifier.kind(call, failure);
  }

  private static RuntimeException configurationError(String bootstrap, String reset) {
    try {
      new KafkaConsumer<>(
              java.util.Map.of(
                  ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap,
                  ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, reset),
              new ByteArrayDeserializer(),
              new ByteArrayDeserializer())
          .close();
      throw new AssertionError("the consumer took " + bootstrap + " and " + reset);
    } catch (KafkaException e) {
      return e;
    }
  }

  private static Map<String, String> actualKinds() {
    return Arrays.stream(Errors.values())
        .filter(error -> error != Errors.NONE)
        .collect(
            Collectors.toMap(
                Errors::name, error -> kinds(error.exception()), (a, b) -> a, TreeMap::new));
  }

  /** The kind, or each kind with its operations. */
  private static String kinds(Throwable failure) {
    var byKind = new TreeMap<FailureKind, List<KafkaOperation>>();
    for (var call : EnumSet.complementOf(EnumSet.of(KafkaOperation.ABORT))) {
      byKind.merge(
          kind(call, failure),
          List.of(call),
          (some, more) -> java.util.stream.Stream.concat(some.stream(), more.stream()).toList());
    }
    if (byKind.size() == 1) {
      return byKind.firstKey().name();
    }
    return byKind.entrySet().stream()
        .map(
            entry ->
                entry.getKey()
                    + " "
                    + entry.getValue().stream().map(Enum::name).collect(Collectors.joining(",")))
        .collect(Collectors.joining("; "));
  }

  private static Map<String, String> expectedKinds() throws IOException {
    var written = new TreeMap<String, String>();
    try (var file = KafkaErrorClassifierTest.class.getResourceAsStream("/kafka-failures.txt")) {
      var kinds = "";
      for (var line : new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        if (line.startsWith("[")) {
          kinds = line.substring(1, line.length() - 1);
        } else if (!line.isBlank() && !line.startsWith("#")) {
          for (var error : line.split(" ")) {
            written.put(error, kinds);
          }
        }
      }
    }
    return written;
  }
}
