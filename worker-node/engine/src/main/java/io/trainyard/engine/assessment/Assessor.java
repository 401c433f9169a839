package io.trainyard.engine.assessment;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Caveat;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Assesses a model after its training. It blocks, and must run on the thread of the model's
 * networks.
 */
public final class Assessor {

  static final int MAX_MISTAKES = 100;

  /** This is a tenth of the largest number of held-out predictions. */
  private static final int MAX_DOUBTFUL_LABELS = 2000;

  private static final int MIN_TRAINING_ITEMS = 100;
  private static final int TRAINING_ITEMS_WITH_FOLDS = 500;
  private static final int MAX_TRAINING_ITEMS = 20_000;
  private static final int SIMILAR_PICTURES = 3;

  /** An assessment, and the predictions on which its estimate is based. */
  public record Result(Assessment assessment, StoredPredictions predictions) {}

  private Assessor() {}

  /**
   * Returns empty if no held-out item can give an estimate. The result contains the positions of
   * items, but never their content.
   */
  public static Optional<Result> assess(
      FinishedTraining training, Diagnosis diagnosis, DataChanges changes) throws IOException {
    if (training.job().layout().target() instanceof AssessingTarget target) {
      return target.assess(training, diagnosis, changes);
    }
    ItemPredictor predictor = new ItemPredictor(training);
    Scorer scorer = training.scorer().crossFitted(training.heldOut());
    List<ScoredPrediction> heldOut = scorer.scoreAll(training.heldOut());
    Optional<HeldOutEstimate> heldOutEstimate =
        HeldOutEstimate.of(training, heldOut, EnsembleGain.of(training, predictor, heldOut));
    return heldOutEstimate.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Result(
                explain(training, predictor, heldOut, heldOutEstimate.get(), diagnosis, changes),
                StoredPredictions.of(training.job(), heldOutEstimate.get().predictions())));
  }

  private static Assessment explain(
      FinishedTraining training,
      ItemPredictor predictor,
      List<ScoredPrediction> heldOut,
      HeldOutEstimate heldOutEstimate,
      Diagnosis diagnosis,
      DataChanges changes)
      throws IOException {
    boolean hasOutOfFold =
        heldOut.stream().anyMatch(prediction -> prediction.position().split() == Split.TRAINING);
    List<ScoredPrediction> onTrainingItems =
        scoreTrainingSample(
            training, predictor, hasOutOfFold ? TRAINING_ITEMS_WITH_FOLDS : MAX_TRAINING_ITEMS);
    Scorer scorer = training.scorer();
    List<ScoredPrediction> worst =
        scorer.worstMistakes(heldOutEstimate.predictions()).limit(MAX_MISTAKES).toList();
    // Without folds, the only sign of a wrong training label is that the network does not fit it.
    List<ScoredPrediction> candidates =
        hasOutOfFold ? heldOut : Stream.concat(heldOut.stream(), onTrainingItems.stream()).toList();
    List<ScoredPrediction> doubtful =
        ClassCentroids.reorder(
            training,
            scorer
                .doubtfulLabels(candidates, heldOut)
                .filter(prediction -> !training.isConfirmed(prediction.position()))
                .limit(MAX_DOUBTFUL_LABELS)
                .toList());
    Map<Place, List<Place>> similar = similarPictures(training, List.of(worst, doubtful));
    return new Assessment(
            heldOutEstimate.verdict(training, changes),
            new Findings(training, heldOutEstimate, onTrainingItems, diagnosis).list(),
            scorer.classMetrics(heldOutEstimate.predictions()),
            scorer.thresholdCurve(heldOutEstimate.predictions()),
            scorer.scatterPoints(heldOutEstimate.predictions()),
            PermutationImportance.of(training, predictor),
            scorer.describeAll(worst, similar),
            scorer.describeAll(doubtful, similar),
            List.of(),
            /* verdict= */ null,
            scorer.confusionMatrix(heldOutEstimate.predictions()),
            MemberScores.of(training, heldOutEstimate),
            /* forecasts= */ List.of(),
            List.of(),
            null)
        .withCaveat(heldOutEstimate.worsensWithTime(training) ? Caveat.GROWING_ERROR : null);
  }

  /** Finds the most similar training pictures for the first pictures of each list. */
  private static Map<Place, List<Place>> similarPictures(
      FinishedTraining training, List<List<ScoredPrediction>> lists) throws IOException {
    ModelProvenance model = training.provenance();
    if (!model.kind().offers(Encoder.Input.PICTURES, new ItemShape(model.itemShape()))) {
      return Map.of();
    }
    List<ItemPosition> shown =
        lists.stream()
            .flatMap(list -> list.stream().limit(Assessment.DEFAULT_ITEMS))
            .map(ScoredPrediction::position)
            .toList();
    List<AssessmentItemReader.Item> pictures =
        List.copyOf(new AssessmentItemReader(training).readAt(shown).values());
    Map<Place, List<Place>> similar = new HashMap<>();
    for (NearestNeighbours neighbours :
        NearestNeighbours.of(training, pictures, SIMILAR_PICTURES)) {
      similar.put(
          neighbours.item().position().place(),
          neighbours.nearest().stream().map(other -> other.position().place()).toList());
    }
    return similar;
  }

  /** Returns how many of its first training items a single network predicts in its assessment. */
  public static int trainingSampleSize(TrainingJob job, int epochs) {
    long count =
        trainingSampleSize(
            job, MAX_TRAINING_ITEMS, FinishedTraining.forwardPassBudget(job, epochs, 1));
    return (int) Math.min(count, job.training().items());
  }

  private static long trainingSampleSize(TrainingJob job, int maxItems, long forwardPasses) {
    int passesPerItem = job.layout().mirrorAveraging(job.hyperparameters()).isPresent() ? 2 : 1;
    return Math.max(MIN_TRAINING_ITEMS, Math.min(maxItems, forwardPasses / 2 / passesPerItem));
  }

  /** Scores the networks without their trees on the first training items. */
  private static List<ScoredPrediction> scoreTrainingSample(
      FinishedTraining training, ItemPredictor predictor, int maxItems) throws IOException {
    long forwardPasses = training.forwardPassBudget() / training.model().networks().size();
    long count = trainingSampleSize(training.job(), maxItems, forwardPasses);
    List<ScoredPrediction> predictions = new ArrayList<>();
    new AssessmentItemReader(training)
        .readFirst(
            Split.TRAINING,
            count,
            items -> predictions.addAll(predictor.scoreTrainingItems(items)));
    return predictions;
  }
}
