package io.trainyard.cli.label;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.score.Estimate;
import java.util.List;
import java.util.Optional;

/** Words datasets, answers and assessments for one kind of label. */
public interface LabelPresenter {
  /** The most classes that the description of a dataset names. */
  int CLASSES_SHOWN = 20;

  /** A line in the description of a dataset. */
  record Field(String name, String text) {}

  static LabelPresenter of(LabelKind kind) {
    return switch (kind) {
      case CLASSES -> new ClassPresenter();
      case NUMBER -> new NumberPresenter();
      case TAGS -> new TagPresenter();
      case BOXES -> new BoxPresenter();
    };
  }

  /** The answer for one item, with up to so many classes. */
  String answer(ItemPrediction answer, int top);

  /** The titles for the last columns of an answer in CSV, as a {@link Table} takes them. */
  default List<String> answerTitles() {
    return List.of("~PREDICTION", ">PROBABILITY");
  }

  /** Makes the cells of these columns readable. They are empty in a row without an answer. */
  default List<String> answerCells(List<String> csv) {
    String share = csv.get(1);
    return List.of(
        csv.get(0), share.isEmpty() ? "" : QuantityFormat.percent(Double.parseDouble(share)));
  }

  /** Describes a label of this kind; empty if its names and their counts say all. */
  default Optional<Field> describe(LabelType label, List<Long> counts) {
    return Optional.empty();
  }

  /** Follows the number of proposed labels, and says how they are sorted. */
  default String proposalOrder() {
    return ", the most doubtful first";
  }

  /** What several names of the label are called. */
  default String plural() {
    return "classes";
  }

  /** Names the score in a comparison, where it would be taken for an accuracy. */
  default String beforeEstimate() {
    return "";
  }

  /** What an estimate was measured on. */
  default String basis(Estimate estimate) {
    return QuantityFormat.count(estimate.items(), "held-out item");
  }

  /** The heading of the names in the table of figures. */
  default String heading() {
    return "CLASS";
  }

  default Optional<String> figuresNote() {
    return Optional.empty();
  }
}
