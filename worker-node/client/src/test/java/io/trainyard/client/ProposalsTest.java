package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProposalsTest {

  @Test
  void theSmallestMarginComesFirstAndErrorsGetNoLabel() {
    List<ItemPrediction> proposals =
        of(
            classes("sure", 0.9, 0.05),
            classes("least confident", 0.4, 0.1),
            ItemPrediction.ofClass("damaged", List.of(), null, "It is no picture."),
            classes("chosen by a threshold", 0.2, 0.8),
            classes("close", 0.5, 0.45));

    assertThat(proposals)
        .extracting(ItemPrediction::item)
        .containsExactly("close", "least confident", "chosen by a threshold", "sure", "damaged");
    assertThat(proposals)
        .extracting(Proposals::label)
        .containsExactly("cat", "cat", "cat", "cat", "");
  }

  @Test
  void tagsAreJoinedAndTheLeastProbableSetComesFirst() {
    assertThat(of(tags(0.9, "red", "big"), tags(0.3), tags(0.6, "red")))
        .extracting(Proposals::label)
        .containsExactly("", "red", "red|big");
  }

  @Test
  void numbersKeepTheirOrder() {
    assertThat(of(number(2500.5), number(1), number(30)))
        .extracting(Proposals::label)
        .containsExactly("2500.5", "1", "30");
  }

  private static List<ItemPrediction> of(ItemPrediction... items) {
    return Stream.of(items).sorted(Proposals.MOST_DOUBTFUL_FIRST).toList();
  }

  private static ItemPrediction classes(String item, double cat, double dog) {
    return ItemPrediction.ofClass(
        item,
        List.of(new ClassProbability(0, "cat", cat), new ClassProbability(1, "dog", dog)),
        null,
        null);
  }

  private static ItemPrediction tags(double probability, String... given) {
    PredictedTags tags = new PredictedTags(List.of(given), probability);
    return new ItemPrediction("", List.of(), null, null, null, null, null, null, tags, null);
  }

  private static ItemPrediction number(double value) {
    PredictedNumber number = new PredictedNumber(value, value - 1, value + 1);
    return new ItemPrediction("", List.of(), null, null, number, null, null, null, null, null);
  }
}
