package io.trainyard.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.page.SampleRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SegmentMeansTest {
  @Test
  void valuesWithoutGapsStayAsTheyAre() {
    List<Metric> all = List.of(point(1, 3), point(2, 9), point(3, 1), point(4, 5));

    assertThat(SegmentMeans.of(all, Metric.Iteration::loss)).containsExactly(3, 9, 1, 5);
  }

  @Test
  void theMeanOfASelectionIsThatOfAllMetrics() {
    SplittableRandom random = new SplittableRandom(1);
    for (int size : new int[] {32, 256, 1_024}) {
      List<Metric> selection = new ArrayList<>();
      for (int segment = 0; segment < 1_500; segment++) {
        List<Metric.Iteration> all = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
          all.add(point((long) segment * size + i, -Math.log(1 - random.nextDouble())));
        }
        selection.addAll(select(all));
      }

      double[] means = SegmentMeans.of(selection, Metric.Iteration::loss);

      assertThat(means).hasSameSizeAs(selection.toArray());
      // Their plain average is 1.5 to 2.4. Neighbours in a short segment look like its end.
      assertThat(Arrays.stream(means).average().orElseThrow()).isCloseTo(1, withinPercentage(5));
    }
  }

  /** The points of a segment that a master selects, without those for the speed. */
  private static List<Metric.Iteration> select(List<Metric.Iteration> all) {
    Comparator<Metric.Iteration> byLoss = Comparator.comparingDouble(Metric.Iteration::loss);
    return Stream.of(
            all.get(0),
            all.stream().min(byLoss).orElseThrow(),
            all.stream().max(byLoss).orElseThrow(),
            all.getLast())
        .distinct()
        .sorted(Comparator.comparingLong(Metric.Iteration::sequence))
        .toList();
  }

  private static Metric.Iteration point(long number, double loss) {
    return SampleRecords.iteration("r", 1, number, "w", 1, 1, number, 9, loss, 1, Instant.EPOCH);
  }
}
