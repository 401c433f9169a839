package io.trainyard.engine.model;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.network.NamedParameter;
import java.util.HashMap;
import java.util.Map;

/** A copy of the running statistics of batch norm, by their offsets in the parameters. */
record RunningStatistics(Map<Integer, float[]> tensors) {
  static RunningStatistics of(NetworkLayout layout, FloatArray parameters) {
    Map<Integer, float[]> tensors = new HashMap<>();
    for (NamedParameter tensor : layout.description().tensors()) {
      if (tensor.role() == NamedParameter.Role.STATISTIC) {
        int offset = (int) tensor.offset();
        tensors.put(offset, parameters.slice(offset, (int) tensor.size()).toArray());
      }
    }
    return new RunningStatistics(tensors);
  }

  void restoreIn(FloatArray parameters) {
    tensors.forEach((offset, values) -> parameters.put(offset, values, values.length));
  }
}
