package io.trainyard.node.master.assessment;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.node.dataset.ItemIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What a model has said about the items of its dataset, by their positions. Immutable. */
final class HeldOutPredictions {
  static final HeldOutPredictions NONE = new HeldOutPredictions();

  /** The doubtful labels, the worst mistakes, and then the other answers. */
  private final Map<Integer, Answer> ranked = new LinkedHashMap<>();

  /** The probability and the similar pictures are those of the assessment. */
  record Answer(
      String text,
      @Nullable Double probability,
      boolean wrong,
      boolean doubtful,
      List<Place> similar) {}

  private HeldOutPredictions() {}

  /** Imported and older models have no stored predictions, but their confusion matrix has some. */
  HeldOutPredictions(Assessment assessment, Optional<StoredPredictions> heldOut, ItemIndex items) {
    assessment.doubtfulLabels().items().forEach(item -> add(item, /* doubtful= */ true, items));
    assessment.mistakes().items().forEach(item -> add(item, /* doubtful= */ false, items));
    // The stored answers of a detector are boxes, which have no text.
    heldOut
        .filter(any -> Estimate.shareOf(assessment.estimate()) != ScoreMetric.MAP50)
        .ifPresent(all ->
            all.answers()
                .forEach(answer ->
                    add(
                        answer.position(),
                        items.text(answer.answer(), answer.label()),
                        all.metric().isShare() && !answer.label().equals(answer.answer()))));
    for (ConfusionCell cell :
        assessment.confusionMatrix().isPresent()
            ? assessment.confusion()
            : List.<ConfusionCell>of()) {
      String answer = assessment.classes().get(cell.predicted()).name();
      cell.examples()
          .forEach(place -> add(items.position(place), answer, cell.actual() != cell.predicted()));
    }
    ranked.remove(-1);
  }

  private void add(AssessedItem item, boolean doubtful, ItemIndex items) {
    ranked.putIfAbsent(
        items.position(item.place()),
        new Answer(item.predicted(), item.probability(), true, doubtful, item.similar()));
  }

  private void add(int position, String answer, boolean wrong) {
    ranked.putIfAbsent(position, new Answer(answer, null, wrong, false, List.of()));
  }

  Optional<Answer> at(int position) {
    return Optional.ofNullable(ranked.get(position));
  }

  /** Returns the positions of the items whose answers match, the most doubtful first. */
  IntStream matching(ItemFilter filter) {
    return ranked.entrySet().stream()
        .filter(entry -> matches(entry.getValue(), filter))
        .mapToInt(Map.Entry::getKey);
  }

  private static boolean matches(Answer answer, ItemFilter filter) {
    return (filter.answer() == null || answer.text().equals(filter.answer()))
        && (filter.only() == null
            || (filter.only() == ItemFilter.Only.DOUBTFUL ? answer.doubtful() : answer.wrong()));
  }
}
