package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import org.junit.jupiter.api.Test;

class ModelDefaultsTest {
  @Test
  void tellsWithACodeWhyAModelTypeCannotLearnATable() {
    assertThat(ExampleData.table(100).modelDefaults())
        .filteredOn(known -> known.reason() != null)
        .extracting(ModelDefaultsView::model, ModelDefaultsView::codedReason)
        .containsExactlyInAnyOrder(
            tuple(ModelType.CNN, CodedReason.of(ReasonCode.MODEL_NEEDS_PICTURES)),
            tuple(ModelType.LSTM, CodedReason.of(ReasonCode.MODEL_NEEDS_ROWS)));
  }

  @Test
  void namesTheSmallestPictures() {
    assertThat(ExampleData.pictures(100, 4, 1).modelDefaults())
        .filteredOn(known -> known.model() == ModelType.CNN)
        .extracting(ModelDefaultsView::codedReason)
        .containsExactly(CodedReason.of(ReasonCode.MODEL_PICTURES_TOO_SMALL, "32,64", 10));
  }
}
