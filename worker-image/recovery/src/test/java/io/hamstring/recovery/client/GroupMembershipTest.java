package io.hamstring.recovery.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupMembershipTest {

  @Test
  void theClientsOwnObjectIsNoPartOfTheEquality() {
    var own = new Object();
    var membership = new GroupMembership("group", 1, "member", "instance", own);
    var readAgain = new GroupMembership("group", 1, "member", "instance", new Object());

    assertThat(membership)
        .isEqualTo(readAgain)
        .hasSameHashCodeAs(readAgain)
        .isNotEqualTo(new GroupMembership("other", 1, "member", "instance", own))
        .isNotEqualTo(new GroupMembership("group", 2, "member", "instance", own))
        .isNotEqualTo(new GroupMembership("group", 1, "other", "instance", own))
        .isNotEqualTo(new GroupMembership("group", 1, "member", null, own));
  }
}
