package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.script.ScriptStep;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.List;
import java.util.Optional;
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
