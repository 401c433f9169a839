package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.TrialView;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.items.ChartItems;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TrialChartItemsTest {
  private final SearchTexts texts = new SearchTexts(new Translations(Language.ENGLISH));

  @Test
  void hasAnAxisForEachVariedHyperparameterAndTheAccuracy() {
    ChartItems items = items(trial(1, 0.001, 0.8), trial(2, 0.0001, 0.9), trial(3, 0.01, null));

    assertThat(items.axes())
        .extracting(ItemAxis::title)
        .containsExactly("Learning rate", "Dropout", "Units", "Optimizer", "Validation accuracy");
    assertThat(items.items()).extracting(Item::id).containsExactly("run-2", "run-1");
    assertThat(items.items().get(0).values()).containsExactly(0.0001, 0.2, 0.0, 0.0, 0.9);
  }

  @Test
  void leavesNoRoomForVeryBadTrials() {
    Stream<TrialView> good = IntStream.range(0, 9).mapToObj(i -> trial(i, 0.001, 0.90 + i * 0.01));

    ChartItems items =
        items(Stream.concat(good, Stream.of(trial(9, 0.1, 0.1))).toArray(TrialView[]::new));

    ItemAxis accuracy = items.axes().get(4);
    assertThat(accuracy.range().from()).isEqualTo(0.9);
    assertThat(accuracy.ticks()).first().extracting(Tick::label).isEqualTo("≤ 90.00 %");
  }

  @Test
  void showsTheOtherTrialsIfMostAreEquallyGood() {
    ChartItems items = items(trial(1, 0.1, 1.0), trial(2, 0.1, 1.0), trial(3, 0.1, 0.9));

    assertThat(items.axes().get(4).ticks())
        .extracting(Tick::label)
        .containsExactly("90.00 %", "100.00 %");
  }

  @Test
  void isEmptyBeforeTheFirstAccuracy() {
    assertThat(items(trial(1, 0.001, null))).isEqualTo(ChartItems.NONE);
  }

  private ChartItems items(TrialView... trials) {
    return TrialChartItems.of(
        ExampleSearches.search("a", SearchState.RUNNING, 20, List.of(trials)), texts);
  }

  private static TrialView trial(int number, double rate, @Nullable Double accuracy) {
    Map<String, Object> settings =
        Map.of("learningRate", rate, "dropout", 0.2, "units", List.of(64), "optimizer", "adam");
    return ExampleSearches.trial(number, RunState.RUNNING, "", settings, 3, accuracy);
  }
}
