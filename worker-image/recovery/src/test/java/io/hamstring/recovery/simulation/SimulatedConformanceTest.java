package io.hamstring.recovery.simulation;

import io.hamstring.recovery.conformance.MarkerConformance;
import io.hamstring.recovery.conformance.MembershipConformance;
import io.hamstring.recovery.conformance.OffsetsConformance;
import io.hamstring.recovery.conformance.TestCluster;
import io.hamstring.recovery.conformance.TransactionConformance;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the conformance tests on the simulated cluster. */
@ParameterizedClass
@EnumSource
class SimulatedConformanceTest {

  @Parameter RebalanceProtocol rebalanceProtocol;

  @Nested
  class Members extends MembershipConformance {
    @Override
    protected TestCluster createCluster() {
      return new SimulatedTestCluster(rebalanceProtocol);
    }
  }

  @Nested
  class Offsets extends OffsetsConformance {
    @Override
    protected TestCluster createCluster() {
      return new SimulatedTestCluster(rebalanceProtocol);
    }
  }

  @Nested
  class Markers extends MarkerConformance {

    private final List<String> topics = new ArrayList<>();
    private SimulatedTestCluster cluster;

    @Override
    protected TestCluster createCluster() {
      cluster = new SimulatedTestCluster(rebalanceProtocol);
      return cluster;
    }

    @Override
    protected String createTopicWithOneReplica() {
      var topic = cluster.createTopic(1);
      topics.add(topic);
      return topic;
    }

    @Override
    protected void setLeaders(boolean arePresent) {
      topics.forEach(topic -> cluster.kafka.setLeader(new Partition(topic, 0), arePresent));
    }
  }

  @Nested
  class Transactions extends TransactionConformance {
    @Override
    protected TestCluster createCluster() {
      return new SimulatedTestCluster(rebalanceProtocol);
    }
  }
}
