package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;

final class NumberPresenter implements LabelPresenter {
  @Override
  public String variant() {
    return "number";
  }

  @Override
  public String answer(Translations texts, ItemPrediction answer) {
    return texts.formats().amount(Objects.requireNonNull(answer.number()).value());
  }

  @Override
  public boolean isProposedBy(ImportNote note) {
    return note == ImportNote.NUMBERS_AS_CLASSES;
  }

  @Override
  public String describe(Translations texts, LabelType label) {
    NumberLabel scale = ((OneNumber) label).scale();
    return amounts(
        texts,
        "datasets.numberRange",
        scale.levels().lowest(),
        scale.levels().highest(),
        scale.median());
  }

  @Override
  public String column(Translations texts, LabelType label) {
    return ((OneNumber) label).column();
  }

  /** Names the range of the other labels, so that a typo stands out. */
  @Override
  public String prompt(Translations texts, LabelType label) {
    NumberLabel scale = ((OneNumber) label).scale();
    return amounts(texts, "change.number", scale.levels().lowest(), scale.levels().highest());
  }

  @Override
  public String hint(Translations texts, ItemPrediction answer) {
    PredictedNumber number = Objects.requireNonNull(answer.number());
    return amounts(texts, "models.number", number.low(), number.high());
  }

  @Override
  public String detail(Translations texts, ItemPrediction answer) {
    PredictedNumber number = Objects.requireNonNull(answer.number());
    return amounts(texts, "models.between", number.low(), number.high());
  }

  @Override
  public AnswerCells cells(Translations texts) {
    return new Cells(texts);
  }

  private static String amounts(Translations texts, String key, double... values) {
    return texts.get(key, DoubleStream.of(values).mapToObj(texts.formats()::amount).toArray());
  }

  private record Cells(Translations texts) implements AnswerCells {
    @Override
    public int count() {
      return PredictedNumber.COLUMNS.size();
    }

    @Override
    public String value(List<String> cells) {
      return amount(cells.get(0));
    }

    @Override
    public String certaintyTitle() {
      return texts.get("models.file.range");
    }

    @Override
    public String certainty(List<String> cells) {
      return cells.get(1).isEmpty()
          ? ""
          : texts.get("models.between", amount(cells.get(1)), amount(cells.get(2)));
    }

    @Override
    public String certaintyLine(List<String> cells) {
      return texts.get("models.number", amount(cells.get(1)), amount(cells.get(2)));
    }

    private String amount(String cell) {
      return cell.isEmpty() ? "" : texts.formats().amount(Double.parseDouble(cell));
    }
  }
}
