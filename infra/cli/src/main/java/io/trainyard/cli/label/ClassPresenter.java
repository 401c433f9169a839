package io.trainyard.cli.label;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.ItemPrediction;
import java.util.stream.Collectors;

final class ClassPresenter implements LabelPresenter {
  @Override
  public String answer(ItemPrediction answer, int top) {
    return answer.classes().stream()
        .limit(top)
        .map(one -> Words.safe(one.label()) + " " + QuantityFormat.percent(one.probability()))
        .collect(Collectors.joining(", "));
  }
}
