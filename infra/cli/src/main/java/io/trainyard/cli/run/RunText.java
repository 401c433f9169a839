package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.client.compare.EarlyStopping;
import io.trainyard.client.stream.RunChange;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Phrases about a run that several commands print. */
public final class RunText {
  private RunText() {}

  /** Such as {@code RUNNING: runs on worker-1}, or only {@code SUCCEEDED}. */
  public static String state(RunState state, @Nullable String reason, Style style) {
    if (reason == null || reason.isEmpty() || onlyRepeats(state, reason)) {
      return style.state(state);
    }
    return style.state(state) + ": " + Words.safe(reason);
  }

  /** Events of the live stream have no code that tells who has cancelled a run. */
  private static boolean onlyRepeats(RunState state, String reason) {
    return state == RunState.SUCCEEDED || reason.equals(PlainRunReasons.CANCELLED);
  }

  /** Such as {@code clone of 3f2a9c01}. */
  public static String parent(Lineage parent) {
    return switch (parent.kind()) {
          case RETRY -> "retry of ";
          case CONTINUE -> "continuation of ";
          case CLONE -> "clone of ";
        }
        + parent.runId();
  }

  /**
   * Such as {@code " (attempt 2, from iteration 430)"}. Empty for a first attempt that starts at
   * the beginning, and for all states except RUNNING.
   */
  public static String restart(RunChange change) {
    Long from = change.resumedFrom();
    boolean first = change.attempt() <= 1;
    if (change.state() != RunState.RUNNING || (first && (from == null || from == 0))) {
      return "";
    }
    String attempt = first ? "" : "attempt " + change.attempt();
    return " (" + attempt + (first || from == null ? "" : ", ") + from(from) + ")";
  }

  private static String from(@Nullable Long iteration) {
    if (iteration == null) {
      return "";
    }
    return iteration == 0
        ? "from the beginning"
        : "from iteration " + QuantityFormat.count(iteration);
  }

  /**
   * Such as {@code stopped early after epoch 8 of 20 and kept the network of epoch 5}. Empty if the
   * run learned all epochs and its last network is the model.
   */
  public static Optional<String> learnedEpochs(RunView run) {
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
