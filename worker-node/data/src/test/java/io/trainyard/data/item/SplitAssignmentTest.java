package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SplitAssignmentTest {
  private static final long[] VALIDATION_BELOW_100 = {7, 22, 29, 43, 58, 66, 77, 91};

  @Test
  void usesOneItemInTwelveForValidation() {
    SplitAssignment splits = SplitAssignment.withValidation(60_000);

    assertThat(splits.size(Split.TRAINING)).isEqualTo(55_000);
    assertThat(splits.size(Split.VALIDATION)).isEqualTo(5_000);
    assertThat(splits.size(Split.TEST)).isZero();
  }

  @Test
  void assignsTheSameItemsToValidationAsEver() {
    SplitAssignment splits = SplitAssignment.withValidation(60_000);

    assertThat(LongStream.range(0, 100).filter(i -> splits.splitOf(i) == Split.VALIDATION))
        .containsExactlyElementsOf(LongStream.of(VALIDATION_BELOW_100).boxed().toList());
  }

  @Test
  void holdsOutOneItemInSixWithoutATestSet() throws IOException {
    SplitAssignment splits =
        SplitAssignment.withValidationAndTest(72_000, 10, index -> (int) (index % 10));

    assertThat(splits.size(Split.TEST)).isEqualTo(12_000);
    assertThat(splits.size(Split.VALIDATION)).isBetween(4_990L, 5_010L);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 6, 7, 12, 13, 100})
  void testsAndLearnsEveryClassWithTwoItems(int items) throws IOException {
    for (int classes : new int[] {1, 2, 7}) {
      long all = (long) items * classes;
      SplitAssignment splits =
          SplitAssignment.withValidationAndTest(all, classes, index -> (int) (index / items));

      for (Split split : List.of(Split.TEST, Split.TRAINING)) {
        assertThat(splits.indices(split).map(index -> index / items).distinct().count())
            .isEqualTo(classes);
      }
      assertThat(splits.size(Split.VALIDATION) > 0).isEqualTo(items > 2);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 5, 6, 7, 11, 12, 13, 100, 1234})
  void sizesMatchTheAssignedItems(long items) throws IOException {
    for (SplitAssignment splits :
        List.of(
            SplitAssignment.withValidation(items),
            SplitAssignment.withValidationAndTest(items, 3, index -> (int) (index % 3)))) {
      long sum = 0;
      for (Split split : Split.values()) {
        long[] indices = splits.indices(split).toArray();
        assertThat(indices).hasSize((int) splits.size(split)).doesNotHaveDuplicates();
        sum += indices.length;
      }
      assertThat(sum).isEqualTo(items);
    }
  }

  @Test
  void selectionIsNotPeriodic() {
    SplitAssignment splits = SplitAssignment.withValidation(60_000);

    long[] byRemainder = new long[10];
    LongStream.range(0, 60_000)
        .filter(i -> splits.splitOf(i) == Split.VALIDATION)
        .forEach(i -> byRemainder[(int) (i % 10)]++);

    for (long count : byRemainder) {
      assertThat(count).isBetween(400L, 600L);
    }
  }
}
