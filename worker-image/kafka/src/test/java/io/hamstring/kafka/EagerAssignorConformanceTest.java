package io.hamstring.kafka;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.recovery.conformance.MembershipConformance;
import io.hamstring.recovery.conformance.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the conformance tests with an eager assignor, which revokes all partitions at each
 * rebalance. Users may configure one.
 */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class EagerAssignorConformanceTest extends MembershipConformance {

  @TempDir Path folder;
  private final TestKafka kafka;

  EagerAssignorConformanceTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Override
  protected TestCluster createCluster() {
    return new KafkaTestCluster(
        kafka, new KafkaTestCluster.Group(GroupProtocol.CLASSIC, true, false), folder);
  }
}
