package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoldAssignmentTest {
  private static ItemGroups groups(int[] groups, boolean byTime) {
    return ItemGroups.of(groups, groups.length, 0, byTime);
  }

  private static int[] folds(FoldAssignment assignment, int items) {
    return IntStream.range(0, items).map(assignment::foldOf).toArray();
  }

  @Test
  void givesEachFoldAndHalfItsShareOfEachClass() {
    int[] labels = IntStream.range(0, 200).map(i -> i < 10 ? 0 : i < 60 ? 1 : 2).toArray();

    FoldAssignment folds = FoldAssignment.of(labels, false, ItemGroups.none(180, 20), 5, 1);

    for (int fold = 0; fold < 5; fold++) {
      assertThat(folds.positions(fold).filter(i -> labels[i] == 0).map(folds::halfOf))
          .containsExactlyInAnyOrder(0, 1);
      assertThat(folds.positions(fold).filter(i -> labels[i] == 1)).hasSize(10);
      assertThat(folds.positions(fold)).hasSize(40);
    }
  }

  @Test
  void givesEachFoldItsShareOfTheLargestNumbers() {
    int[] levels = IntStream.range(0, 100).map(i -> i * 37 % 100 * 600).toArray();

    FoldAssignment folds = FoldAssignment.of(levels, true, ItemGroups.none(100, 0), 5, 1);

    for (int fold = 0; fold < 5; fold++) {
      assertThat(folds.positions(fold).filter(i -> levels[i] >= 90 * 600)).hasSize(2);
    }
  }

  @Test
  void dependsOnTheSeedOnly() {
    IntFunction<int[]> bySeed =
        seed -> folds(FoldAssignment.of(new int[50], false, ItemGroups.none(50, 0), 5, seed), 50);

    assertThat(bySeed.apply(1)).isEqualTo(bySeed.apply(1)).isNotEqualTo(bySeed.apply(2));
  }

  @Test
  void keepsAnyGroupsTogetherAndLeavesNoFoldEmpty() {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      int items = 2 + random.nextInt(80);
      int most = 1 + random.nextInt(items);
      int[] groups = random.ints(items, 0, most).map(g -> g * g / most).toArray();
      int count = (int) Math.min(1 + random.nextInt(10), Arrays.stream(groups).distinct().count());
      int[] labels = random.ints(items, 0, 1 + random.nextInt(20)).toArray();

      FoldAssignment folds =
          FoldAssignment.of(
              labels, random.nextBoolean(), groups(groups, random.nextBoolean()), count, round);

      Map<Integer, Integer> halves = new HashMap<>();
      for (int i = 0; i < items; i++) {
        int half = 2 * folds.foldOf(i) + folds.halfOf(i);
        assertThat(halves.computeIfAbsent(groups[i], group -> half)).isEqualTo(half);
      }
      assertThat(Arrays.stream(folds(folds, items)).distinct()).hasSize(count);
    }
  }

  @Test
  void makesPeriodsOfASplitByTime() {
    int[] moments = {5, 0, 3, 1, 4, 2};

    assertThat(folds(FoldAssignment.of(new int[6], false, groups(moments, true), 3, 1), 6))
        .containsExactly(2, 0, 1, 0, 2, 1);
  }

  @Test
  void refusesMoreFoldsThanGroups() {
    assertThatThrownBy(
            () -> FoldAssignment.of(new int[4], false, groups(new int[] {0, 0, 2, 2}, false), 3, 1))
        .hasMessageContaining("3 folds");
  }

  @Test
  void itemsOfALaterVersionKeepTheirFoldsAndAddedOnesTakeTurns() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      int[] labels = random.ints(70, 0, 3).toArray();
      ItemGroups first = ItemGroups.of(random.ints(70, 0, 60).toArray(), 50, 10, false);
      boolean numbers = random.nextBoolean();
      int test = random.nextBoolean() ? 10 : 0;
      // The last training item fills the place of item 3, and ten items follow the others.
      int[] ids =
          IntStream.range(0, 79)
              .map(at -> at == 3 ? 49 : at < 49 ? at : at < 59 ? at + 21 : at - 9)
              .toArray();
      int[] slots = Arrays.stream(ids).map(id -> Math.max(-1, id - 70)).toArray();
      ItemGroups later =
          ItemGroups.none(59, 10).withHistory(new FoldHistory(first, labels, ids, slots));

      FoldAssignment before =
          FoldAssignment.of(Arrays.copyOf(labels, 60 + test), numbers, first, 5, seed);
      FoldAssignment after =
          FoldAssignment.of(random.ints(69 + test, 0, 3).toArray(), numbers, later, 5, seed);

      for (int at = 0; at < 69 + test; at++) {
        int slot = slots[at];
        assertThat(after.foldOf(at)).isEqualTo(slot < 0 ? before.foldOf(ids[at]) : slot % 5);
        assertThat(after.halfOf(at)).isEqualTo(slot < 0 ? before.halfOf(ids[at]) : slot / 5);
      }
    }
  }

  @Test
  void dealsALaterVersionAnewIfAFoldWouldBeEmpty() {
    ItemGroups first = ItemGroups.none(6, 0);
    int[] ofOneFold = FoldAssignment.of(new int[6], false, first, 2, 1).positions(0).toArray();
    ItemGroups shrunk =
        ItemGroups.none(3, 0)
            .withHistory(new FoldHistory(first, new int[6], ofOneFold, new int[] {-1, -1, -1}));
    ItemGroups grown =
        ItemGroups.none(3, 0)
            .withHistory(
                new FoldHistory(
                    ItemGroups.none(2, 0), new int[2], new int[] {0, 1, 2}, new int[] {-1, -1, 0}));

    assertThat(folds(FoldAssignment.of(new int[3], false, shrunk, 2, 1), 3)).contains(0, 1);
    assertThat(folds(FoldAssignment.of(new int[3], false, grown, 3, 1), 3)).contains(0, 1, 2);
  }
}
