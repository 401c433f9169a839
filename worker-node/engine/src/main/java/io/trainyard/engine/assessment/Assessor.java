package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Assessment;
import io.trainyard.data.item.Split;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assesses a model after its training. Blocking; uses the networks, so it runs on their thread. */
public final class Assessor {

  static final int MAX_MISTAKES = 100;

  /** A tenth of the most held-out answers. */
  private static final int MAX_DOUBTFUL_LABELS = 2000;

  private static final int MIN_TRAINING_ITEMS = 100;
  private static final int ENOUGH_LEARNED = 500;
  private static final int MAX_TRAINING_ITEMS = 20_000;

  /** An assessment, and the answers on which its estimate rests. */
  public record Result(Assessment assessment, StoredPredictions predictions) {}

  private Assessor() {}

  /** Empty if no item was held out that could give an estimate. It has positions, never items. */
  public static Optional<Result> assess(
      FinishedTraining training, ValidationLossCurve curve, DataChanges changes) throws IOException {
    ItemPredictor networks = new ItemPredictor(training);
    Scorer judge = training.scorer();
    List<ScoredPrediction> heldOut =
        training.heldOut().stream()
            .map(held -> judge.score(held.position(), held.label(), held.outputs()))
            .toList();
    Optional<HeldOutEstimate> evidence =
        HeldOutEstimate.of(training, heldOut, EnsembleGain.of(training, networks, heldOut));
    return evidence.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Result(
                explain(training, networks, heldOut, evidence.get(), curve, changes),
                StoredPredictions.of(training.job(), evidence.get().predictions())));
  }

  private static Assessment explain(
      FinishedTraining training,
      ItemPredictor networks,
      List<ScoredPrediction> heldOut,
      HeldOutEstimate evidence,
      ValidationLossCurve curve,
      DataChanges changes)
      throws IOException {
    boolean trainingHeldOut =
        heldOut.stream().anyMatch(answer -> answer.position().split() == Split.TRAINING);
    List<ScoredPrediction> learned =
        learned(training, trainingHeldOut ? ENOUGH_LEARNED : MAX_TRAINING_ITEMS);
    Scorer judge = training.scorer();
    List<ScoredPrediction> worst = judge.worstMistakes(evidence.predictions()).limit(MAX_MISTAKES).toList();
    // Without folds, the only sign of a wrong training label is that it was not learned.
    List<ScoredPrediction> judged =
        trainingHeldOut ? heldOut : Stream.concat(heldOut.stream(), learned.stream()).toList();
    List<ScoredPrediction> doubtful =
        ClassCentroids.reorder(
            training,
            judge
                .doubtfulLabels(judged, heldOut)
                .filter(answer -> !training.isConfirmed(answer.position()))
                .limit(MAX_DOUBTFUL_LABELS)
                .toList());
    ItemDescriber describer = new ItemDescriber(training, List.of(worst, doubtful));
    return new Assessment(
        evidence.verdict(training, changes),
        new Findings(training, evidence, learned, curve).list(),
        judge.classMetrics(evidence.predictions()),
        judge.thresholdCurve(evidence.predictions()),
        judge.scatterPoints(evidence.predictions()),
        PermutationImportance.of(training, networks),
        describer.describe(worst),
        describer.describe(doubtful),
        List.of(),
        /* verdict= */ null,
        judge.confusionMatrix(evidence.predictions()),
        MemberScores.of(training, evidence),
        /* forecasts= */ List.of());
  }

  /** How many of its first training items a single network answers in its assessment. */
  public static int trainingSampleSize(TrainingJob job, int epochs) {
    long count = trainingSampleSize(MAX_TRAINING_ITEMS, FinishedTraining.forwardPassBudget(job, epochs, 1));
    return (int) Math.min(count, job.training().items());
  }

  private static long trainingSampleSize(int most, long passes) {
    return Math.max(MIN_TRAINING_ITEMS, Math.min(most, passes / 2));
  }

  /** The networks' answers for some of their training items. */
  private static List<ScoredPrediction> learned(FinishedTraining training, int most)
      throws IOException {
    ItemPredictor networks = ItemPredictor.withoutTrees(training);
    List<Network> all = training.model().networks();
    long count = trainingSampleSize(most, training.forwardPassBudget() / all.size());
    List<ScoredPrediction> answers = new ArrayList<>();
    new AssessmentItemReader(training)
        .readFirst(
            Split.TRAINING, count, items -> answers.addAll(networks.scoreTrainingItems(all, items)));
    return answers;
  }
}
