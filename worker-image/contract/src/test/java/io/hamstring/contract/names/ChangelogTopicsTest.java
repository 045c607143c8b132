package io.hamstring.contract.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChangelogTopicsTest {

  @Test
  void isNamedAfterGroupAndInput() {
    assertThat(ChangelogTopics.name("billing", "orders")).isEqualTo("billing-changelog-orders");
  }

  @Test
  void unusualNamesGiveValidAndDifferentTopics() {
    var names =
        List.of(
            ChangelogTopics.name("a b", "c"),
            ChangelogTopics.name("a/b", "c"),
            ChangelogTopics.name("a-b", "c"),
            ChangelogTopics.name("a-changelog-b", "c"),
            ChangelogTopics.name("a", "b-changelog-c"),
            ChangelogTopics.name("a".repeat(249), "b"),
            ChangelogTopics.name("a".repeat(249), "c"));

    assertThat(names).doesNotHaveDuplicates().allMatch(TopicNames::isValid);
  }
}
