package io.trainyard.data.item.parts;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.parts.PartSchedule.Holding;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartScheduleTest {
  private static final int ROOMY = 1_000;
  private static final Holding NOTHING = new Holding(List.of(), ROOMY);

  private final PartSchedule schedule = new PartSchedule(new ItemParts(1_200, 100), 1);

  @Test
  void helpersGetDifferentPartsUpToTheirShare() {
    List<Integer> first = fetchAll("a", 1 / 3.0);
    List<Integer> second = fetchAll("b", 1 / 3.0);

    assertThat(first).hasSize(4).doesNotContainAnyElementsOf(second);
    assertThat(second).hasSize(4);
  }

  @Test
  void thePartsOfAHelperThatLeavesGoToAnother() {
    List<Integer> left = fetchAll("a", 0.5);
    fetchAll("b", 0.5);

    schedule.remove("a");

    assertThat(fetchAll("c", 0.5)).containsExactlyInAnyOrderElementsOf(left);
  }

  @Test
  void aHelperThatReturnsKeepsItsTrainingParts() {
    assertThat(schedule.assign("a", new Holding(List.of(3, 5, 8, 12), ROOMY), 0.25))
        .containsExactly(3, 5, 8);
  }

  @Test
  void aHelperTrainsAsSoonAsItHasOnePart() {
    int part = schedule.assign("a", NOTHING, 0.5).get(0);

    assertThat(schedule.take("a", NOTHING, 50)).isEmpty();
    assertThat(schedule.take("a", new Holding(List.of(part), ROOMY), 50))
        .containsExactly(new PartSpan(part, 0, 50));
  }

  @Test
  void aTaskWaitsForEnoughPartsAndAsksForThem() {
    Holding one = new Holding(fetchAll("a", 0.05), ROOMY);

    assertThat(schedule.take("a", one, 500)).isEmpty();
    assertThat(schedule.assign("a", one, 0.05)).hasSizeGreaterThan(one.parts().size());
  }

  @Test
  void theOwnerTakesWhatHelpersHaveNotUsed() {
    Holding held = new Holding(fetchAll("a", 0.5), ROOMY);
    assertThat(schedule.take("a", held, 600)).hasSize(6);

    assertThat(schedule.take(600))
        .extracting(PartSpan::part)
        .doesNotContainAnyElementsOf(held.parts());
  }

  @Test
  void aTaskOfSkewedDataDrawsFromManyParts() {
    PartSchedule skewed = new PartSchedule(new ItemParts(1_200, 100), 12);
    Holding few = new Holding(skewed.assign("a", NOTHING, 0.1), ROOMY);

    assertThat(skewed.take("a", few, 60)).isEmpty();
    assertThat(skewed.take(60)).hasSizeGreaterThanOrEqualTo(6);
  }

  @Test
  void randomRunsUseEachPositionOnceAndAllPartsAboutEquallyOften() {
    for (int seed = 0; seed < 60; seed++) {
      checkRandomRun(seed);
    }
  }

  private static void checkRandomRun(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ItemParts parts = new ItemParts(500 + random.nextInt(1_500), 40 + random.nextInt(400));
    PartSchedule dealt = new PartSchedule(parts, 1);
    int helpers = 1 + random.nextInt(5);
    int capacity = random.nextBoolean() ? ROOMY : 4;
    long[] used = new long[parts.count()];
    Map<String, Holding> holdings = new HashMap<>();
    long ofHelpers = 0;
    while (Arrays.stream(used).sum() < 10 * parts.items()) {
      int items = 20 + random.nextInt(80);
      int turn = random.nextInt(1 + helpers);
      List<PartSpan> spans = turn == 0 ? dealt.take(items) : List.of();
      if (turn > 0) {
        String name = "helper-" + turn;
        Holding before = holdings.getOrDefault(name, new Holding(List.of(), capacity));
        List<Integer> wanted = dealt.assign(name, before, 1.0 / (1 + helpers));
        spans = dealt.take(name, before, items);
        holdings.put(name, withOneMore(before, wanted));
        assertThat(wanted).hasSizeLessThanOrEqualTo(capacity).doesNotHaveDuplicates();
        assertThat(spans)
            .allMatch(span -> before.parts().contains(span.part()) && wanted.contains(span.part()));
        ofHelpers += spans.isEmpty() ? 0 : items;
      }
      assertThat(spans.stream().mapToInt(PartSpan::count).sum()).isIn(0, items);
      for (PartSpan span : spans) {
        assertThat(span.from()).isEqualTo(used[span.part()]);
        used[span.part()] += span.count();
      }
    }
    assertThat(ofHelpers).as("seed %s", seed).isGreaterThan(3 * parts.items());
    for (int part = 0; part < used.length; part++) {
      assertThat((double) used[part] / parts.sizeOf(part)).as("seed %s", seed).isBetween(7.0, 13.0);
    }
  }

  private static Holding withOneMore(Holding before, List<Integer> wanted) {
    return new Holding(
        Stream.concat(
                wanted.stream().filter(before.parts()::contains),
                wanted.stream().filter(part -> !before.parts().contains(part)).limit(1))
            .toList(),
        before.capacity());
  }

  private List<Integer> fetchAll(String worker, double share) {
    List<Integer> held = List.of();
    for (int answer = 0; answer < 10; answer++) {
      held = schedule.assign(worker, new Holding(held, ROOMY), share);
    }
    return held;
  }
}
