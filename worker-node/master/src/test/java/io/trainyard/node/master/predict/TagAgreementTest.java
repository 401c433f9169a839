package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.data.kind.ItemSink;
import java.util.List;
import org.junit.jupiter.api.Test;

class TagAgreementTest {
  @Test
  void aColumnWithoutTagsGivesNoScoreAndAnEmptyCellIsAnItemWithoutThem() {
    Agreement agreement =
        new TagAgreement(List.of("big", "red"), ";", new ItemSink.LabelColumn("tags", 0, null));
    PredictedTags red = new PredictedTags(List.of("red"), 1);
    ItemPrediction given =
        new ItemPrediction("1", List.of(), null, null, null, null, null, null, red, null);

    agreement.add(List.of(""), given);
    assertThat(agreement.notes()).isEmpty();

    agreement.add(List.of("red; big; new"), given);
    agreement.add(List.of("red"), ItemPrediction.ofClass("3", List.of(), null, "It is damaged."));
    assertThat(agreement.notes())
        .containsExactly(
            "Of the tags in the column tags, the model finds 1 of 3, and gives 1 more: an F1 of 40 %.");
  }

  @Test
  void anotherSpellingIsTheSameTagUnlessTheModelHasBoth() {
    List<String> names = List.of("Big", "Red", "big", "caf\u00e9");
    Agreement agreement = new TagAgreement(names, ";", new ItemSink.LabelColumn("tags", 0, null));
    PredictedTags given = new PredictedTags(List.of("Red", "big", "caf\u00e9"), 1);

    agreement.add(
        List.of("red; RED; cafe\u0301; Big"),
        new ItemPrediction("1", List.of(), null, null, null, null, null, null, given, null));

    assertThat(agreement.notes())
        .containsExactly(
            "Of the tags in the column tags, the model finds 2 of 3, and gives 1 more: an F1 of 67 %.");
  }
}
