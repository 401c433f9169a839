package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.script.ScriptClues;
import io.trainyard.contract.script.ScriptStep;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rules know of a script.
 *
 * @param series its long curves have means as their values
 * @param layers as {@code watch} has described them last
 * @param measurements what {@code watch} has sent, oldest first
 */
public record ScriptEvidence(
    RunSeries series, List<LayerView> layers, List<Measurement> measurements, boolean ended) {
  /** One odd step, such as the first or one that a gradient scaler repeats, is no habit. */
  private static final int CONFIRMING = 2;

  public record Measurement(NetworkSample sample, @Nullable Double learningRate, ScriptStep step) {
    long iteration() {
      return sample.iteration();
    }

    Optional<LayerStatistics> layer(String name) {
      return sample.layers().stream().filter(it -> it.layer().equals(name)).findFirst();
    }

    boolean changesWeights() {
      return sample.layers().stream()
          .anyMatch(it -> it.updateRatio() != null && it.updateRatio() > 0);
    }

    Finding found(FindingCode code, Object... values) {
      return code.with(
          Remedy.none(), Stream.concat(Stream.of(iteration()), Stream.of(values)).toArray());
    }
  }

  /** A part of the clues of one measurement. */
  record Clue<T>(Measurement measured, T value) {
    /** A sentence can only choose by a number whether it names the line of the script. */
    Finding found(FindingCode code, @Nullable String place, Object... values) {
      Stream<Object> line = place == null ? Stream.of(0, "?") : Stream.of(1, place);
      return measured.found(code, Stream.concat(line, Stream.of(values)).toArray());
    }
  }

  /** Returns one for each measurement that has this part, oldest first. */
  <T> List<Clue<T>> clues(Function<ScriptClues, @Nullable T> part) {
    return measurements.stream().flatMap(it -> clue(it, part).stream()).toList();
  }

  <T> Optional<Clue<T>> confirmedClue(Function<ScriptClues, @Nullable T> part, Predicate<T> shows) {
    return confirmed(it -> clue(it, part).map(Clue::value).filter(shows).isPresent())
        .flatMap(it -> clue(it, part));
  }

  private static <T> Optional<Clue<T>> clue(
      Measurement measured, Function<ScriptClues, @Nullable T> part) {
    ScriptClues clues = measured.step().clues();
    T value = clues == null ? null : part.apply(clues);
    return value == null ? Optional.empty() : Optional.of(new Clue<>(measured, value));
  }

  boolean any(Predicate<ScriptClues> shows) {
    return measurements.stream()
        .flatMap(it -> Stream.ofNullable(it.step().clues()))
        .anyMatch(shows);
  }

  /** The loss of an agent or of a GAN need not fall, and their passes are no validations. */
  boolean hasMovingTargets() {
    boolean classifies = !any(it -> it.loss() != null && !"classes".equals(it.loss().kind()));
    return any(it ->
        it.environment()
            || (it.severalOptimizers() && !classifies)
            || (it.loss() != null && "values".equals(it.loss().kind())));
  }

  /** Whether each step has the same inputs, and so is an epoch. */
  boolean hasOneBatch() {
    List<ScriptStep.Input> inputs =
        measurements.stream().flatMap(it -> Stream.ofNullable(it.step().input())).toList();
    return inputs.size() > CONFIRMING && inputs.stream().distinct().count() == 1;
  }

  Optional<Measurement> latest() {
    return measurements.stream().reduce((earlier, later) -> later);
  }

  List<Measurement> recent() {
    return measurements.subList(Math.max(0, measurements.size() - CONFIRMING), measurements.size());
  }

  /** Returns the latest measurement if it and the one before it show something. */
  Optional<Measurement> confirmed(Predicate<Measurement> shows) {
    return latest()
        .filter(any -> recent().size() == CONFIRMING && recent().stream().allMatch(shows));
  }
}
