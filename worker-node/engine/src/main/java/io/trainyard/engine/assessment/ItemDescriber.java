package io.trainyard.engine.assessment;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.ItemPosition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes answers for users, and gives the first pictures of each list their most similar
 * training pictures.
 */
final class ItemDescriber {

  private static final int SIMILAR = 3;

  private final Scorer judge;
  private final Map<ItemPosition, List<AssessedItem.Place>> similar = new HashMap<>();

  ItemDescriber(FinishedTraining training, List<List<ScoredPrediction>> lists) throws IOException {
    this.judge = training.scorer();
    ModelProvenance model = training.provenance();
    if (model.kind().offers(Encoder.Input.PICTURES, new ItemShape(model.itemShape()))) {
      List<ItemPosition> first =
          lists.stream()
              .flatMap(list -> list.stream().limit(Assessment.DEFAULT_ITEMS))
              .map(ScoredPrediction::position)
              .toList();
      List<AssessmentItemReader.Item> pictures = List.copyOf(new AssessmentItemReader(training).readAt(first).values());
      for (NearestNeighbours found : NearestNeighbours.of(training, pictures, SIMILAR)) {
        similar.put(
            found.item().position(),
            found.nearest().stream().map(other -> other.position().place()).toList());
      }
    }
  }

  ItemPage describe(List<ScoredPrediction> answers) {
    return ItemPage.of(answers.stream().map(this::describe).toList());
  }

  private AssessedItem describe(ScoredPrediction answer) {
    return judge.describe(answer, similar.getOrDefault(answer.position(), List.of()));
  }
}
