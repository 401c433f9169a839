package io.trainyard.data.split;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupsTest {
  @Test
  void equalItemsJoinGroupsUnlessTheyChainMostOfThem() {
    int[] related = {0, 0, 2, 2, 4, 4};
    assertThat(Groups.joinedUnlessChained(related, new int[] {0, 1, 1, 3, 4, 5}))
        .containsExactly(0, 0, 0, 0, 4, 4);
    assertThat(Groups.joinedUnlessChained(related, new int[] {0, 1, 1, 3, 1, 5}))
        .containsExactly(related);
  }
}
