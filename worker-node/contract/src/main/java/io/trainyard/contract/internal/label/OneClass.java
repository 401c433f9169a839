package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.model.PredictedTags;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Each item has exactly one of these classes. */
public record OneClass(List<String> names) implements LabelType {

  @Override
  public LabelKind kind() {
    return LabelKind.CLASSES;
  }

  @Override
  public IntStream classesOf(double[] label) {
    return IntStream.of((int) label[0]);
  }

  @Override
  public String brief() {
    return Integer.toString(names.size());
  }

  @Override
  public String text(double[] label) {
    return names.get((int) label[0]);
  }

  @Override
  public List<String> answerColumns(int top) {
    return IntStream.rangeClosed(1, Math.max(1, Math.min(top, names.size())))
        .mapToObj(rank -> rank == 1 ? "" : Integer.toString(rank))
        .flatMap(rank -> Stream.of("prediction" + rank, "probability" + rank))
        .toList();
  }

  @Override
  public List<String> probabilityColumns() {
    return names.size() == 2
        ? names.stream().map(PredictedTags.COLUMN_PREFIX::concat).toList()
        : List.of();
  }

  @Override
  public Optional<double[]> valuesOf(String label, ToIntFunction<String> index, int classes) {
    int own = index.applyAsInt(label);
    return own < 0 ? Optional.empty() : Optional.of(new double[] {own});
  }
}
