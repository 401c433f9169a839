package io.trainyard.engine.probe;

import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.simd.featuremap.ObserverLayer;
import java.util.List;
import java.util.Map;

/** Receives the outputs of a network's layers. */
@FunctionalInterface
public interface LayerObserver {
  /**
   * Returns the receiver for consecutive layers that are computed as one. It gets the output of the
   * last.
   */
  ObserverLayer.Observer after(List<NetworkLayer> fused);

  /**
   * Returns an observer that stores the outputs of one item by the layer's name, with the channels
   * first.
   */
  static LayerObserver storingIn(Map<String, float[]> outputs) {
    return fused -> {
      NetworkLayer layer = fused.getLast();
      int positions = (int) layer.output().positions();
      return (item, channelStep, positionStep) -> {
        float[] values = new float[(int) layer.output().size()];
        for (int i = 0; i < values.length; i++) {
          values[i] = item[i / positions * channelStep + i % positions * positionStep];
        }
        outputs.put(layer.name(), values);
      };
    };
  }
}
