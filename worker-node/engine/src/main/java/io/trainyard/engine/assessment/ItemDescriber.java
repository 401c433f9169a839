package io.trainyard.engine.assessment;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats predictions for users, and adds the most similar training pictures to the first pictures
 * of each list.
 */
final class ItemDescriber {

  private static final int SIMILAR_PICTURES = 3;

  private final Scorer scorer;
  private final Map<ItemPosition, List<AssessedItem.Place>> similar = new HashMap<>();

  ItemDescriber(FinishedTraining training, List<List<ScoredPrediction>> lists) throws IOException {
    this.scorer = training.scorer();
    ModelProvenance model = training.provenance();
    if (model.kind().offers(Encoder.Input.PICTURES, new ItemShape(model.itemShape()))) {
      List<ItemPosition> shown =
          lists.stream()
              .flatMap(list -> list.stream().limit(Assessment.DEFAULT_ITEMS))
              .map(ScoredPrediction::position)
              .toList();
      List<AssessmentItemReader.Item> pictures =
          List.copyOf(new AssessmentItemReader(training).readAt(shown).values());
      for (NearestNeighbours neighbours :
          NearestNeighbours.of(training, pictures, SIMILAR_PICTURES)) {
        similar.put(
            neighbours.item().position(),
            neighbours.nearest().stream().map(other -> other.position().place()).toList());
      }
    }
  }

  ItemPage describe(List<ScoredPrediction> predictions) {
    return ItemPage.of(predictions.stream().map(this::describe).toList());
  }

  private AssessedItem describe(ScoredPrediction prediction) {
    return scorer.describe(prediction, similar.getOrDefault(prediction.position(), List.of()));
  }
}
