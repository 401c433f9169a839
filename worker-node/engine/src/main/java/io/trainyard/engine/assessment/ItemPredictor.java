package io.trainyard.engine.assessment;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs the networks of a finished training, each blended with its trees. It is not thread-safe. */
final class ItemPredictor {

  private final FinishedTraining training;
  private final Batch batch;
  private final Runnable cancelCheck;

  ItemPredictor(FinishedTraining training) {
    this(training, training.cancelCheck());
  }

  ItemPredictor(FinishedTraining training, Runnable cancelCheck) {
    this.cancelCheck = cancelCheck;
    this.training = training;
    this.batch = training.model().network().newBatch(training.model().batchSize());
  }

  /** Returns the mean outputs of these networks for each item, before calibration. */
  List<float[]> predict(List<Network> networks, List<AssessmentItemReader.Item> items) {
    return inBatches(items, () -> training.model().meanOutputsWithTrees(networks, batch));
  }

  private List<float[]> inBatches(
      List<AssessmentItemReader.Item> items, Supplier<float[]> predictBatch) {
    int outputSize = training.job().layout().target().outputSize();
    List<float[]> outputs = new ArrayList<>();
    for (int first = 0; first < items.size(); first += batch.capacity()) {
      batch.clear();
      items
          .subList(first, Math.min(items.size(), first + batch.capacity()))
          .forEach(item -> batch.add(item.features()));
      float[] flat = predictBatch.get();
      for (int i = 0; i < batch.items(); i++) {
        outputs.add(Arrays.copyOfRange(flat, i * outputSize, (i + 1) * outputSize));
      }
      cancelCheck.run();
    }
    return outputs;
  }

  List<ScoredPrediction> score(List<Network> networks, List<AssessmentItemReader.Item> items) {
    return scoreOutputs(items, predict(networks, items));
  }

  /**
   * Scores consecutive training items, and uses their known predictions if there are any. It leaves
   * out the trees, which fit their training items much more closely than a network does.
   */
  List<ScoredPrediction> scoreTrainingItems(List<AssessmentItemReader.Item> items) {
    List<Network> networks = training.model().networks();
    Supplier<float[]> withoutTrees = () -> TrainedModel.meanOutputs(networks, batch);
    Optional<List<float[]>> known =
        training.knownPredictions().of(items.get(0).position().index(), items.size());
    return scoreOutputs(items, known.orElseGet(() -> inBatches(items, withoutTrees)));
  }

  private List<ScoredPrediction> scoreOutputs(
      List<AssessmentItemReader.Item> items, List<float[]> outputs) {
    Scorer scorer = training.scorer();
    return IntStream.range(0, items.size())
        .mapToObj(i -> scorer.score(items.get(i).position(), items.get(i).label(), outputs.get(i)))
        .toList();
  }
}
