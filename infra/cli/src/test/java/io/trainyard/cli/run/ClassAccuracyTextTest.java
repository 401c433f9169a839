package io.trainyard.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.text.Style;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassAccuracyTextTest {

  @Test
  void pointsOutWhatTheModelHasNotLearned() {
    List<String> lines =
        text("healthy", "ill").lines(result(List.of(List.of(195, 0), List.of(5, 0))));

    assertThat(lines)
        .containsExactly(
            "Test accuracy of each class:",
            "CLASS    TEST ITEMS  ACCURACY",
            "healthy         195  100.00 %",
            "ill               5    0.00 %",
            "The model never predicts ill.",
            "The model is no better than always answering healthy, which is right for 97.50 %.");
  }

  @Test
  void showsTheTenWorstOfManyClasses() {
    List<List<Integer>> confusion = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      List<Integer> row = new ArrayList<>(Collections.nCopies(30, 0));
      row.set(i, 70 + i);
      row.set((i + 1) % 30, 30 - i);
      confusion.add(row);
    }

    List<String> lines = text().lines(result(confusion));

    assertThat(lines).hasSize(12);
    assertThat(lines).first().isEqualTo("The 10 of 30 classes with the lowest test accuracy:");
    assertThat(lines).last().asString().startsWith("9 ").endsWith("79.00 %");
  }

  private static ClassAccuracyText text(String... names) {
    return new ClassAccuracyText(Style.PLAIN, List.of(names));
  }

  private static RunResult result(List<List<Integer>> confusion) {
    PhaseTimes times = new PhaseTimes(0, 0, 0, 0, 0);
    return new RunResult("m", 1, 1, 1, 1, 0, null, 0, 0, confusion, 1, times);
  }
}
