package io.trainyard.engine.assessment;

import io.trainyard.contract.score.MemberScore;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.model.trees.TreeKind;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Scores the network and each kind of trees separately, on the items of the estimate. */
record MemberScores(FinishedTraining training, List<HeldOutPrediction> predictions) {
  /** Returns an empty list for a model without trees. */
  static List<MemberScore> of(FinishedTraining training, HeldOutEstimate estimate) {
    List<HeldOutPrediction> predictions =
        estimate.heldOut(training).stream()
            .filter(prediction -> !prediction.memberOutputs().isEmpty())
            .toList();
    return predictions.isEmpty() ? List.of() : new MemberScores(training, predictions).all();
  }

  private List<MemberScore> all() {
    List<MemberScore> scores =
        new ArrayList<>(List.of(score(MemberScore.NETWORK, 0, BlendedTrees::networkWeight)));
    for (TreeKind kind : TreeKind.values()) {
      ToDoubleFunction<BlendedTrees> weight =
          trees -> Objects.requireNonNull(trees.byKind().get(kind)).weight();
      scores.add(score(kind.key(), scores.size(), weight));
    }
    return scores;
  }

  private MemberScore score(String name, int member, ToDoubleFunction<BlendedTrees> weight) {
    List<HeldOutPrediction> alone =
        predictions.stream()
            .map(all -> all.withOutputs(all.memberOutputs().get(member), List.of()))
            .toList();
    double meanWeight =
        training.model().trees().stream().mapToDouble(weight).average().orElseThrow();
    Target target = training.job().layout().target();
    // Without a bias correction, a member that predicts too little would look better than the
    // model.
    Calibration biasCorrection =
        target.deviance().isPresent() ? target.calibrate(alone) : Calibration.NONE;
    return new MemberScore(
        name,
        target.evaluate(biasCorrection.apply(alone)).score().value(),
        Math.round(100 * meanWeight) / 100.0);
  }
}
