package io.trainyard.engine.targets;

import io.trainyard.engine.vectors.Vectors;
import java.util.List;

/**
 * How each network of a model answers some test items. Held-out answers come from one network each,
 * and this shows how their mean differs. No label is used.
 *
 * @param items for each item the answer of each network
 */
public record EnsemblePredictions(List<List<float[]>> items) {

  List<float[]> single() {
    return items.stream().flatMap(List::stream).toList();
  }

  List<float[]> means() {
    return items.stream().map(Vectors::mean).toList();
  }

  /** For a number: how far a network is from the mean of all, on average. */
  double spread() {
    double sum = 0;
    for (List<float[]> memberOutputs : items) {
      float mean = Vectors.mean(memberOutputs)[0];
      sum +=
          memberOutputs.stream().mapToDouble(member -> Math.abs(member[0] - mean)).sum() / memberOutputs.size();
    }
    return sum / items.size();
  }
}
