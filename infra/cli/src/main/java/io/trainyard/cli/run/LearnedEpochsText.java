package io.trainyard.cli.run;

import io.trainyard.client.compare.EarlyStopping;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a run stopped early, and which epoch's network it kept. */
public final class LearnedEpochsText {
  private LearnedEpochsText() {}

  /**
   * Such as {@code stopped early after epoch 8 of 20 and kept the network of epoch 5}. Empty if the
   * run learned all epochs and its last network is the model.
   */
  public static Optional<String> of(RunView run) {
    String text =
        Stream.of(stop(run), kept(run.result()))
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

  private static Optional<String> kept(@Nullable RunResult result) {
    return Optional.ofNullable(result)
        .map(RunResult::bestEpoch)
        .map(epoch -> "kept the network of epoch " + epoch);
  }
}
