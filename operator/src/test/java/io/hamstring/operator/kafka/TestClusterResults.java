package io.hamstring.operator.kafka;

import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/** Creates results of {@code Admin.describeCluster}, which have no public constructor. */
public final class TestClusterResults {

  private TestClusterResults() {}

  /** A cluster whose brokers have IDs from 0. */
  public static DescribeClusterResult withBrokers(int count) throws ReflectiveOperationException {
    var nodes = IntStream.range(0, count).mapToObj(id -> new Node(id, "", 0)).toList();
    var constructor = DescribeClusterResult.class.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    return (DescribeClusterResult)
        constructor.newInstance(KafkaFuture.completedFuture(nodes), null, null, null);
  }
}
