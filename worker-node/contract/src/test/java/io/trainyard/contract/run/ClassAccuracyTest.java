package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassAccuracyTest {

  @Test
  void countsTheItemsOfEachClass() {
    List<ClassAccuracy> classes = of(List.of(List.of(8, 2, 0), List.of(1, 4, 0), List.of(3, 0, 0)));

    assertThat(classes)
        .containsExactly(
            new ClassAccuracy("cat", 10, 8, 12),
            new ClassAccuracy("dog", 5, 4, 6),
            new ClassAccuracy("2", 3, 0, 0));
    assertThat(classes.get(1).accuracy()).isEqualTo(0.8);
    assertThat(classes)
        .extracting(ClassAccuracy::isNeverPredicted)
        .containsExactly(false, false, true);
    assertThat(ClassAccuracy.baselineNotBeaten(classes)).isEmpty();
  }

  @Test
  void theLowestAccuracyComesFirstAndClassesWithoutTestItemsAreLeftOut() {
    List<ClassAccuracy> classes = of(List.of(List.of(9, 1, 0), List.of(0, 0, 0), List.of(0, 2, 2)));

    assertThat(ClassAccuracy.lowest(classes, 10)).extracting("name").containsExactly("2", "cat");
    assertThat(ClassAccuracy.lowest(classes, 1)).extracting("name").containsExactly("2");
    assertThat(classes.get(1).isNeverPredicted()).isFalse();
  }

  @Test
  void aModelThatAlwaysGivesTheMostFrequentClassDoesNotBeatTheBaseline() {
    List<ClassAccuracy> classes = of(List.of(List.of(195, 0), List.of(5, 0)));

    assertThat(ClassAccuracy.baselineNotBeaten(classes)).contains(classes.get(0));
    assertThat(ClassAccuracy.baselineNotBeaten(of(List.of(List.of(195, 0), List.of(4, 1)))))
        .isEmpty();
    assertThat(ClassAccuracy.baselineNotBeaten(List.of())).isEmpty();
  }

  private static List<ClassAccuracy> of(List<List<Integer>> confusion) {
    PhaseTimes times = new PhaseTimes(0, 0, 0, 0, 0);
    RunResult result =
        new RunResult(
            "m", 1, 1, 1, 1, 0, null, 0, 0, confusion, 1, times, null, null, null, null, null,
            List.of(), null, List.of());
    return ClassAccuracy.of(result, List.of("cat", "dog"));
  }
}
