package io.trainyard.engine.assessment;

import io.trainyard.contract.score.MemberScore;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.trees.BlendedTrees;
import io.trainyard.engine.trees.TreeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Scores the network and each kind of trees on the items of the verdict. */
record MemberScores(FinishedTraining training, List<HeldOutPrediction> answers) {
  /** Empty for a model without trees. */
  static List<MemberScore> of(FinishedTraining training, HeldOutEstimate evidence) {
    List<HeldOutPrediction> answers =
        evidence.heldOut(training).stream().filter(held -> !held.memberOutputs().isEmpty()).toList();
    return answers.isEmpty() ? List.of() : new MemberScores(training, answers).all();
  }

  private List<MemberScore> all() {
    List<MemberScore> scores =
        new ArrayList<>(List.of(score(MemberScore.NETWORK, 0, BlendedTrees::networkWeight)));
    for (TreeKind kind : TreeKind.values()) {
      ToDoubleFunction<BlendedTrees> weight =
          added -> Objects.requireNonNull(added.byKind().get(kind)).weight();
      scores.add(score(kind.key(), scores.size(), weight));
    }
    return scores;
  }

  private MemberScore score(String name, int member, ToDoubleFunction<BlendedTrees> weight) {
    List<HeldOutPrediction> alone =
        answers.stream().map(all -> all.withOutputs(all.memberOutputs().get(member), List.of())).toList();
    double mean = training.model().trees().stream().mapToDouble(weight).average().orElseThrow();
    Target target = training.job().layout().target();
    // A member whose sum is too low would look better than the model.
    Calibration balance =
        target.deviance().isPresent() ? target.calibrate(alone) : Calibration.NONE;
    return new MemberScore(
        name,
        target.evaluate(balance.apply(alone)).score().value(),
        Math.round(100 * mean) / 100.0);
  }
}
