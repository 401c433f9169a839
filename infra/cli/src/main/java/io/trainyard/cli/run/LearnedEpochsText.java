package io.trainyard.cli.run;

import io.trainyard.client.compare.EarlyStopping;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whether a run stopped early, and which epoch's network it kept. */
public final class LearnedEpochsText {
  private LearnedEpochsText() {}

  /**
   * Such as {@code stopped early after epoch 8 of 20 and kept the network of epoch 5}. Empty if the
   * run learned all epochs and its last network is the model.
   */
  public static Optional<String> of(RunView run) {
    String text =
        Stream.of(stop(run), kept(run))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(" and "));
    return Optional.of(text).filter(words -> !words.isEmpty());
  }

  private static Optional<String> stop(RunView run) {
    return Optional.ofNullable(EarlyStopping.epochOf(run))
        .map(
            epoch ->
                "stopped early after epoch " + epoch + " of " + EarlyStopping.plannedEpochs(run));
  }

  private static Optional<String> kept(RunView run) {
    boolean folds = run.hyperparameters().get(HyperparameterCatalog.FOLDS, run.model()) > 1;
    String words =
        folds
            ? "kept the best network of each fold, on average that of epoch "
            : "kept the network of epoch ";
    return Optional.ofNullable(run.result()).map(RunResult::bestEpoch).map(epoch -> words + epoch);
  }
}
