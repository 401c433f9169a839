package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What a dataset or model predicts, and how its labels and answers are written. Immutable. */
public sealed interface LabelType permits BoxSet, OneClass, OneNumber, TagSet {
  /**
   * Limits the samples of a dataset. Sides are those of pictures, in pixels.
   *
   * @param side for the samples that Trainyard picks
   * @param sideOfFew for a few items that a client asks for
   */
  record SampleSize(int count, int side, int sideOfFew) {}

  /** Data without a preparation has classes. The only name of a number is that of its column. */
  static LabelType of(@Nullable Preparation preparation, List<String> names) {
    return of(
        NumberLabel.of(preparation), TagLabel.of(preparation), BoxLabel.of(preparation), names);
  }

  static LabelType of(DatasetManifest dataset) {
    return of(dataset.preparation(), dataset.labels());
  }

  static LabelType of(DatasetView dataset) {
    return of(dataset.numberLabel(), dataset.tagLabel(), dataset.boxLabel(), dataset.labels());
  }

  static LabelType of(UploadPreview upload) {
    return of(
        upload.numberLabel(),
        upload.tagLabel(),
        upload.boxLabel(),
        upload.balance().stream().map(ClassCount::name).toList());
  }

  static LabelType of(ModelInputs model) {
    return of(model.preparation(), model.labels());
  }

  private static LabelType of(
      @Nullable NumberLabel number,
      @Nullable TagLabel tags,
      @Nullable BoxLabel boxes,
      List<String> names) {
    if (boxes != null) {
      return new BoxSet(names, boxes);
    }
    if (number != null) {
      return new OneNumber(String.join("", names), number);
    }
    return tags == null ? new OneClass(names) : new TagSet(names, tags);
  }

  /** The kind of label of a run or model whose scores have this metric. */
  static LabelKind kindOf(ScoreMetric metric) {
    return switch (metric) {
      case ACCURACY, LOSS -> LabelKind.CLASSES;
      case ERROR -> LabelKind.NUMBER;
      case F1 -> LabelKind.TAGS;
      case MAP50 -> LabelKind.BOXES;
    };
  }

  /** The kind of label whose form an answer has. */
  static LabelKind kindOf(ItemPrediction answer) {
    if (answer.objects() != null) {
      return LabelKind.BOXES;
    }
    if (answer.tags() != null) {
      return LabelKind.TAGS;
    }
    return answer.number() == null ? LabelKind.CLASSES : LabelKind.NUMBER;
  }

  LabelKind kind();

  /** The unit of a label that is measured, and its range; empty if it has classes. */
  default Optional<NumberLabel> numberScale() {
    return Optional.empty();
  }

  /** What stands between the names in a cell of the data, if the label {@link LabelKind#isList}. */
  default String separator() {
    return "";
  }

  /** The classes that an item with these values counts for, each as often as it occurs. */
  IntStream classesOf(double[] label);

  /** Adds to a sample what is drawn into its picture. */
  default ItemSample annotated(ItemSample sample, double[] label) {
    return sample;
  }

  default SampleSize sampleSize() {
    return new SampleSize(Integer.MAX_VALUE, 64, SampleList.ASKED_PICTURE_SIDE);
  }

  /** Whether a cell of a table is a label, and does not mean that the label is missing. */
  default boolean isLabel(String cell) {
    return !GapWords.isNoLabel(cell, names());
  }

  /** Whether a manifest from another cluster stores its labels as this kind needs them. */
  default boolean fits(DatasetManifest manifest) {
    return manifest.labelFloats() == null;
  }

  /** Describes what is impossible about values from another cluster that their codec accepts. */
  default Optional<String> fault(double[] label) {
    return Optional.empty();
  }

  /** The classes or tags; none for a number. */
  List<String> names();

  /** Returns "10", "10 tags" or "number", for the column CLASSES. */
  String brief();

  /** A label as users see it, from its values in a chunk. */
  String text(double[] label);

  /** A text that loses nothing and is the same in each version of a dataset. */
  default String exactText(double[] label) {
    return text(label);
  }

  /**
   * Returns the values of a label from its {@link #exactText}, for a version of the dataset that
   * may have other classes. Returns empty if it needs a class that is gone.
   *
   * @param index gives the index of a class in that version, or -1 if it is gone
   */
  Optional<double[]> valuesOf(String label, ToIntFunction<String> index, int classes);

  /**
   * An answer as users see it beside its label. Both are the indices of a class or of tags, or a
   * number.
   */
  default String answerText(List<Double> answer, List<Double> label) {
    return answer.stream()
        .map(index -> names().get(index.intValue()))
        .collect(Collectors.joining(TagLabel.JOINER));
  }

  /** The columns of an answer in CSV that has up to so many classes. */
  List<String> answerColumns(int top);

  /** The columns that end a saved answer, with the probability of each of two classes. */
  default List<String> probabilityColumns() {
    return List.of();
  }

  /** Shortens an {@link #exactText} for a list of items. */
  default String shorten(String exactText) {
    return exactText;
  }

  /** The number of classes or tags, or the name of a number, for the facts of a run. */
  default String summary() {
    return Integer.toString(names().size());
  }
}
