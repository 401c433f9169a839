package io.trainyard.engine.train.folds;

import io.trainyard.data.item.Split;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SplitEvaluator;
import io.trainyard.engine.train.SuspensionTimer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.TrainingProgress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the final model from the networks of all folds, and tests it. */
record FoldEnsemble(TrainingJob job, List<Fold> folds, List<FoldState> states) {
  /**
   * Returns the mean of the folds' best epochs, or empty if they keep their last networks. It is
   * rounded down, so it is the last epoch only if that is the best one of every fold.
   */
  Optional<Integer> bestEpoch() {
    if (!states.stream().allMatch(FoldState::hasBest)) {
      return Optional.empty();
    }
    return Optional.of(keptEpochs().sum() / states.size());
  }

  private IntStream keptEpochs() {
    return states.stream().mapToInt(FoldState::keptEpoch);
  }

  /** Returns empty if the training was stopped. */
  Optional<TrainingOutcome.Finished> test(
      RunningTraining training, TrainingListener listener, SuspensionTimer stop, PhaseTimer timer)
      throws IOException {
    List<Network> networks = states.stream().map(fold -> network(fold, training)).toList();
    Function<List<Network>, SplitEvaluator> evaluators =
        some -> new SplitEvaluator(some, listener, stop, timer);
    List<HeldOutPrediction> testPredictions = new ArrayList<>();
    List<HeldOutPrediction> pooled = new ArrayList<>();
    Optional<EvaluationResult> test = Optional.empty();
    try {
      for (Fold fold : folds) {
        pooled.addAll(heldOut(fold, evaluators.apply(List.of(networks.get(fold.number())))));
      }
      pooled.sort(
          Comparator.comparing(HeldOutPrediction::split)
              .thenComparingLong(HeldOutPrediction::index));
      test =
          job.trainsOnTestSplit()
              ? Optional.of(job.testOfFolds(pooled)).filter(result -> !stop.isStopRequested())
              : evaluators
                  .apply(networks)
                  .evaluate(
                      job.test(),
                      TrainingPhase.TEST,
                      Fold.sampleOf(job)
                          .collectInto(testPredictions, Split.TEST, job.layout().target()));
    } finally {
      if (test.isEmpty()) {
        networks.forEach(Network::release);
      }
    }
    return test.map(result -> finished(networks, training, result, testPredictions, pooled, timer));
  }

  /**
   * Returns a fold's out-of-fold predictions. They are computed here if steering has ended a
   * continued training before its first validation.
   */
  private List<HeldOutPrediction> heldOut(Fold fold, SplitEvaluator evaluator) throws IOException {
    Target target = job.layout().target();
    float[] kept = states.get(fold.number()).predictions().toArray();
    if (kept.length == 0) {
      OutOfFoldPredictions late = new OutOfFoldPredictions(fold, target, false, null);
      evaluator
          .evaluate(fold.validation(), TrainingPhase.TEST, late::add)
          .ifPresent(complete -> late.epochDone(1));
      kept = late.kept();
    }
    return fold.heldOut(kept, target.outputSize(), item -> true);
  }

  private Network network(FoldState fold, RunningTraining training) {
    Network network = Network.initialise(job.layout(), training.hyperparameters());
    network.restoreParameters(fold.modelParameters());
    return network;
  }

  private TrainingOutcome.Finished finished(
      List<Network> networks,
      RunningTraining training,
      EvaluationResult test,
      List<HeldOutPrediction> testPredictions,
      List<HeldOutPrediction> pooled,
      PhaseTimer timer) {
    EvaluationResult heldOut = job.layout().target().evaluate(pooled);
    TrainingProgress end = training.progress();
    return new TrainingOutcome.Finished(
        networks,
        end.epochsDone(),
        end.iteration(),
        end.lastLoss(),
        end.validation(),
        bestEpoch().map(epoch -> BestEpoch.of(epoch, heldOut)),
        keptEpochs().max().orElseThrow(),
        test,
        end.itemsPerSecond(),
        training.hyperparameters(),
        end.workers(),
        timer.times(),
        Stream.concat(testPredictions.stream(), pooled.stream()).toList(),
        List.of());
  }
}
