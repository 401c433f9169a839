package io.trainyard.data.item.parts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartOrderTest {
  private static final ItemParts PARTS = new ItemParts(250, 100);

  private final PartOrder order = new PartOrder(PARTS, 7);

  @Test
  void aPassHasEachItemOfItsPartOnceHoweverItIsCut() {
    Random random = new Random(1);
    for (int trial = 0; trial < 200; trial++) {
      int part = random.nextInt(PARTS.count());
      int size = PARTS.sizeOf(part);
      long start = (long) random.nextInt(1_000) * size;
      int cut = random.nextInt(size + 1);

      int[] first = indices(order, part, start, cut);
      int[] second = indices(new PartOrder(PARTS, 7), part, start + cut, size - cut);

      assertThat(IntStream.concat(Arrays.stream(first), Arrays.stream(second)).sorted().toArray())
          .isEqualTo(IntStream.range(100 * part, 100 * part + size).toArray());
    }
  }

  @Test
  void aSpanMayCoverSeveralPasses() {
    assertThat(Arrays.stream(indices(order, 2, 50, 150)).sorted().toArray())
        .isEqualTo(IntStream.range(0, 150).map(i -> 200 + i / 3).toArray());
  }

  @Test
  void theOrderDependsOnlyOnTheSeedAndThePass() {
    int[] first = indices(order, 1, 0, 20);

    assertThat(indices(new PartOrder(PARTS, 7), 1, 0, 20)).isEqualTo(first);
    assertThat(sorted(indices(new PartOrder(PARTS, 8), 1, 0, 20))).isNotEqualTo(sorted(first));
    assertThat(sorted(indices(order, 1, 100, 20))).isNotEqualTo(sorted(first));
  }

  @Test
  void theSpansOfATaskAreMixed() {
    int[] indices = order.indicesOf(List.of(new PartSpan(0, 0, 100), new PartSpan(1, 0, 100)));

    assertThat(Arrays.stream(indices, 0, 100).filter(index -> index < 100).count())
        .isBetween(35L, 65L);
  }

  @Test
  void theLongestSpanDecidesThePass() {
    assertThat(order.passOf(List.of(new PartSpan(0, 0, 5), new PartSpan(2, 95, 30)))).isEqualTo(3);
  }

  private static int[] indices(PartOrder order, int part, long from, int count) {
    return order.indicesOf(List.of(new PartSpan(part, from, count)));
  }

  private static int[] sorted(int[] values) {
    return Arrays.stream(values).sorted().toArray();
  }
}
