package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.model.PredictedTags;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Each item has any of these tags, also none. */
public record TagSet(List<String> names, TagLabel source) implements LabelType {
  private static final Pattern JOINER = Pattern.compile(TagLabel.JOINER, Pattern.LITERAL);

  @Override
  public LabelKind kind() {
    return LabelKind.TAGS;
  }

  @Override
  public String separator() {
    return source.separator();
  }

  @Override
  public IntStream classesOf(double[] label) {
    return IntStream.range(0, label.length).filter(tag -> label[tag] > 0);
  }

  @Override
  public String exactText(double[] label) {
    return classesOf(label)
        .mapToObj(names::get)
        .sorted()
        .collect(Collectors.joining(TagLabel.JOINER));
  }

  @Override
  public String brief() {
    return names.size() + " tags";
  }

  @Override
  public String text(double[] label) {
    return TagLabel.textOf(names, label);
  }

  @Override
  public List<String> answerColumns(int top) {
    return PredictedTags.columns(names.stream());
  }

  /** An empty cell is an item without tags. */
  @Override
  public boolean isLabel(String cell) {
    return true;
  }

  @Override
  public Optional<double[]> valuesOf(String label, ToIntFunction<String> index, int classes) {
    double[] tags = new double[classes];
    JOINER
        .splitAsStream(label)
        .mapToInt(index)
        .filter(tag -> tag >= 0)
        .forEach(tag -> tags[tag] = 1);
    return Optional.of(tags);
  }
}
