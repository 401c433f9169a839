package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Each item has a number from this column. */
public record OneNumber(String column, NumberLabel scale) implements LabelType {

  @Override
  public LabelKind kind() {
    return LabelKind.NUMBER;
  }

  @Override
  public List<String> names() {
    return List.of();
  }

  @Override
  public Optional<NumberLabel> numberScale() {
    return Optional.of(scale);
  }

  /** A number counts as one class with the name of its column. */
  @Override
  public IntStream classesOf(double[] label) {
    return IntStream.of(0);
  }

  /** Older datasets store levels in place of floats. */
  @Override
  public boolean fits(DatasetManifest manifest) {
    return manifest.classes() == 1 && Objects.requireNonNullElse(manifest.labelFloats(), 1) == 1;
  }

  @Override
  public String exactText(double[] label) {
    return Double.toString(label[0]);
  }

  @Override
  public String brief() {
    return kind().word();
  }

  @Override
  public String text(double[] label) {
    return scale.textOf(label[0]);
  }

  @Override
  public String answerText(List<Double> answer, List<Double> label) {
    return Words.answer(answer.get(0), label.get(0));
  }

  @Override
  public List<String> answerColumns(int top) {
    return PredictedNumber.COLUMNS;
  }

  @Override
  public String summary() {
    return column;
  }

  @Override
  public Optional<double[]> valuesOf(String label, ToIntFunction<String> index, int classes) {
    return Optional.of(new double[] {Double.parseDouble(label)});
  }
}
