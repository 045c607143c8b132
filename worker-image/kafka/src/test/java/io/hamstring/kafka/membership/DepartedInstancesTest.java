package io.hamstring.kafka.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.kafka.consumer.ReleasedPartitionsTest;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DepartedInstancesTest {

  private static final String RELEASED_ID = "0b0e3a52-6c0c-4d0b-9d43-0f3f5b1f7a11";

  @TempDir Path folder;

  @Test
  void onlyInstancesOfTheSameGroupThatAreNoMembersAreFenced() throws IOException {
    var member = instance("member", "invoices");
    var dead = instance("dead", "invoices");
    var ofAnotherGroup = instance("neighbour", "orders");
    var ofUnknownGroup = new Incarnation("library", "library", "library", RELEASED_ID, 1);
    var ids =
        Stream.concat(
                Stream.of(member, dead, ofAnotherGroup, ofUnknownGroup)
                    .map(Incarnation::transactionalId),
                Stream.of("another-program"))
            .toList();

    var departed =
        new DepartedInstances("invoices", Duration.ZERO).departed(ids, Set.of(member.instanceId()));

    assertThat(departed).containsExactly(dead.transactionalId());
  }

  @Test
  void membersAreTrustedOnlyIfTheyShowThisMemberWithItsNewPartitions() {
    var waiting = Set.of(new Partition("in", 1));

    assertThat(DepartedInstances.isCurrent(groupWith("self", 1), "self", waiting)).isTrue();
    assertThat(DepartedInstances.isCurrent(groupWith("self", 0), "self", waiting)).isFalse();
    assertThat(DepartedInstances.isCurrent(groupWith("earlier", 1), "self", waiting)).isFalse();
  }

  private static ConsumerGroupDescription groupWith(String memberId, int partition) {
    return ReleasedPartitionsTest.group(
        GroupType.CONSUMER,
        GroupState.STABLE,
        2,
        ReleasedPartitionsTest.owner(memberId, 2, partition));
  }

  @Test
  void aFolderKeepsItsIdUntilItServesAnotherGroup() throws IOException {
    var first = instance("one", "invoices");

    assertThat(instance("one", "invoices")).isEqualTo(first);
    assertThat(InstanceFolder.belongsTo(instance("one", "orders").pod(), "invoices")).isFalse();
  }

  @Test
  void aFolderOfAnEarlierReleaseKeepsItsId() throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("old")).resolve("id"), RELEASED_ID);

    assertThat(instance("old", "invoices").pod()).isEqualTo(RELEASED_ID);
  }

  private Incarnation instance(String name, String group) throws IOException {
    try (var opened = InstanceFolder.open(folder.resolve(name), group)) {
      return new Incarnation("library", "library", "library", opened.id(), 1);
    }
  }
}
