package io.trainyard.node.master.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.kind.ItemSink;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassAgreementTest {
  @Test
  void aClassIsNotRareIfItIsCommonOrHasTooFewCases() {
    assertThat(ClassAgreement.isRare(10, 50)).isTrue();
    assertThat(ClassAgreement.isRare(11, 50)).isFalse();
    assertThat(ClassAgreement.isRare(9, 1000)).isFalse();
  }

  @Test
  void aRareClassGetsItsFoundCasesAndFalsePositives() {
    List<String> names = List.of("well", "ill");
    ClassAgreement agreement =
        new ClassAgreement(names, new ItemSink.LabelColumn("state", 0, null));
    for (int row = 0; row < 100; row++) {
      int answer = row >= 3 && row < 30 ? 1 : 0;
      agreement.add(
          List.of(names.get(row < 10 ? 1 : 0)),
          ItemPrediction.ofClass(
              "", List.of(new ClassProbability(answer, names.get(answer), 1)), null, null));
    }

    assertThat(agreement.notes())
        .containsExactly(
            "77 of 100 predictions agree with the column state.",
            "They find 7 of the 10 cases of \"ill\", with 20 false positives.");
  }
}
