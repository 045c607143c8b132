package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.spec.RequiredTopics;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class TopicProvisionerTest {

  private static final TopicFailure MISSING =
      new TopicFailure(Operation.DESCRIBE, new UnknownTopicOrPartitionException("in"));

  /** The remaining failure if the creation of a missing topic fails with {@code failure}. */
  private static TopicFailure creationFailsWith(Exception failure) {
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> new Created(Map.of("in", failed(failure))));
    var failures = new HashMap<>(Map.of("in", MISSING));
    new TopicProvisioner(admin, warning -> {}, new HashSet<>())
        .provision(List.of(RequiredTopics.of("in", 1, (short) 1, Map.of())), Map.of(), failures, 1);
    return failures.get("in");
  }

  private static <T> KafkaFuture<T> failed(Exception failure) {
    var future = new KafkaFutureImpl<T>();
    future.completeExceptionally(failure);
    return future;
  }

  private static final class Created extends CreateTopicsResult {
    Created(Map<String, KafkaFuture<TopicMetadataAndConfig>> futures) {
      super(futures);
    }
  }

  @Test
  void topicStaysMissingWhileItsCreationTimesOut() {
    assertThat(creationFailsWith(new TimeoutException("slow"))).isEqualTo(MISSING);
  }

  @Test
  void rejectedPartitionsAreReported() {
    for (var rejection :
        List.of(new PolicyViolationException("no"), new InvalidReplicationFactorException("5"))) {
      assertThat(creationFailsWith(rejection).operation()).isEqualTo(Operation.CREATE);
    }
  }

  @Test
  void invalidRequestKeepsTheBrokersReason() {
    var failure = creationFailsWith(new InvalidRequestException("too many partitions"));

    assertThat(failure.operation()).isEqualTo(Operation.CREATE);
    assertThat(AdminErrorClassifier.messageOf(failure.cause())).isEqualTo("too many partitions");
  }

  @Test
  void missingPermissionIsNotARejectedRequest() {
    var denied = creationFailsWith(new TopicAuthorizationException("no"));

    assertThat(denied.isNotAuthorized()).isTrue();
    assertThat(AdminErrorClassifier.isRejectedRequest(denied.cause())).isFalse();
  }

  @Test
  void topicCreatedBySomebodyElseIsNoFailure() {
    assertThat(creationFailsWith(new TopicExistsException("in"))).isNull();
  }
}
