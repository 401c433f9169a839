package io.trainyard.engine.assessment;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Position;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Describes answers for users, and gives the first pictures of each list their most similar
 * training pictures.
 */
final class ItemDescriber {

  private static final int SIMILAR = 3;
  private static final int DIGITS = 4;

  private final ModelProvenance model;
  private final Map<Position, List<AssessedItem.Place>> similar = new HashMap<>();

  ItemDescriber(FinishedTraining training, List<List<JudgedAnswer>> lists) throws IOException {
    this.model = training.provenance();
    if (model.kind().offers(Encoder.Input.PICTURES, new ItemShape(model.itemShape()))) {
      List<Position> first =
          lists.stream()
              .flatMap(list -> list.stream().limit(Assessment.DEFAULT_ITEMS))
              .map(JudgedAnswer::position)
              .toList();
      List<ItemScan.Item> pictures = List.copyOf(new ItemScan(training).at(first).values());
      for (Neighbours found : Neighbours.of(training, pictures, SIMILAR)) {
        similar.put(
            found.item().position(),
            found.nearest().stream().map(other -> other.position().place()).toList());
      }
    }
  }

  ItemPage describe(List<JudgedAnswer> answers) {
    return ItemPage.of(answers.stream().map(this::describe).toList());
  }

  private AssessedItem describe(JudgedAnswer answer) {
    AssessedItem.Place place = answer.position().place();
    List<AssessedItem.Place> pictures = similar.getOrDefault(answer.position(), List.of());
    if (answer instanceof JudgedAnswer.OfClass one) {
      return new AssessedItem(
          place,
          model.labels().get(one.actual()),
          model.labels().get(one.predicted()),
          (double) one.ofPredicted(),
          pictures);
    }
    JudgedAnswer.OfNumber one = (JudgedAnswer.OfNumber) answer;
    NumberLabel label = Objects.requireNonNull(NumberLabel.of(model.preparation()));
    return new AssessedItem(place, label.textOf(one.actual()), predictedText(one), null, pictures);
  }

  /** Far from 0, as years are, it takes more digits to show the error. */
  private static String predictedText(JudgedAnswer.OfNumber answer) {
    double needed = 2 + Math.log10(Math.abs(answer.predicted()) / answer.error());
    return Words.number(
        answer.predicted(), needed > DIGITS ? (int) Math.min(15, Math.ceil(needed)) : DIGITS);
  }
}
