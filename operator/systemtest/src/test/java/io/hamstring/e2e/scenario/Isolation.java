package io.hamstring.e2e.scenario;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** The roles of a broker that is cut off from the controller, and what its groups do at the cut. */
record Isolation(Set<Role> roles, Activity activity) {

  /** A broker has a role if it leads all partitions of the matching topics. */
  enum Role {
    INPUT_LEADER(BankPipeline.INPUT::equals),
    OUTPUT_LEADER(BankPipeline.OUTPUT::equals),
    CHANGELOG_LEADER(topic -> topic.contains("-changelog-")),
    GROUP_COORDINATOR("__consumer_offsets"::equals),
    TRANSACTION_COORDINATOR("__transaction_state"::equals);

    private final Predicate<String> topics;

    Role(Predicate<String> topics) {
      this.topics = topics;
    }
  }

  enum Activity {
    BUSY,
    IDLE,
    SUSPENDED,
    NEW
  }

  /** Five consecutive seeds cover every role and activity. */
  static Isolation of(long seed) {
    var random = new SplittableRandom(seed);
    var roles = EnumSet.of(Role.values()[Math.floorMod(seed, Role.values().length)]);
    for (var role : Role.values()) {
      if (random.nextBoolean()) {
        roles.add(role);
      }
    }
    return new Isolation(roles, Activity.values()[Math.floorMod(seed, Activity.values().length)]);
  }

  boolean leads(TopicPartition partition) {
    return roles.stream().anyMatch(role -> role.topics.test(partition.topic()));
  }

  boolean hasWorkersAtCut() {
    return activity == Activity.BUSY || activity == Activity.IDLE;
  }
}
