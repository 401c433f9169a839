package io.trainyard.cli.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.model.ItemPrediction;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

final class NumberPresenter implements LabelPresenter {
  @Override
  public String answer(ItemPrediction answer, int top) {
    return "%s (%s to %s)".formatted(Objects.requireNonNull(answer.number()).cells().toArray());
  }

  @Override
  public List<String> answerTitles() {
    return List.of(">PREDICTION", ">LOW", ">HIGH");
  }

  @Override
  public List<String> answerCells(List<String> csv) {
    return csv;
  }

  @Override
  public Optional<Field> describe(LabelType label, List<Long> counts) {
    OneNumber number = (OneNumber) label;
    NumberLabel scale = number.scale();
    String text =
        "%s, a number from %s to %s, median %s"
            .formatted(
                number.column(),
                Words.amount(scale.levels().lowest()),
                Words.amount(scale.levels().highest()),
                Words.amount(scale.median()));
    return Optional.of(new Field("label", text));
  }

  @Override
  public String proposalOrder() {
    return "";
  }
}
