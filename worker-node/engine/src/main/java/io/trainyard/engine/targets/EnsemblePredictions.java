package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * The outputs of every network of an ensemble for some test items, without labels. Each out-of-fold
 * prediction comes from a single network, so calibration needs these outputs to see how the
 * ensemble's mean differs from one network.
 *
 * @param items for each item, the outputs of each network
 */
public record EnsemblePredictions(List<List<float[]>> items) {

  List<float[]> single() {
    return items.stream().flatMap(List::stream).toList();
  }

  List<float[]> means() {
    return items.stream().map(Vectors::mean).toList();
  }

  /** Returns the mean absolute deviation of the networks' regression outputs from their mean. */
  double spread() {
    double sum = 0;
    for (List<float[]> memberOutputs : items) {
      float mean = Vectors.mean(memberOutputs)[0];
      sum +=
          memberOutputs.stream().mapToDouble(member -> Math.abs(member[0] - mean)).sum()
              / memberOutputs.size();
    }
    return sum / items.size();
  }
}
