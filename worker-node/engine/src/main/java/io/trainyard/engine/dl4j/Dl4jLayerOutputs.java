package io.trainyard.engine.dl4j;

import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.probe.LayerObserver;
import io.trainyard.engine.probe.ProbeSize;
import io.trainyard.simd.featuremap.BatchStatistics;
import io.trainyard.simd.featuremap.ObserverLayer;
import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.conf.layers.ActivationLayer;
import org.deeplearning4j.nn.conf.layers.BaseOutputLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.nd4j.linalg.activations.IActivation;
import org.nd4j.linalg.activations.impl.ActivationIdentity;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.indexing.NDArrayIndex;

/**
 * Computes the output of each described layer with DL4J. It uses the parameters of a trained
 * network in a second one, which has no dropout and whose activations are layers of their own.
 */
public record Dl4jLayerOutputs(
    NetworkDescription network, Dl4jSettings settings, Dl4jModel trained) {

  /**
   * Shows the outputs to an observer. In training, batch norm takes its statistics from the items.
   */
  public void observe(INDArray features, boolean training, LayerObserver observer) {
    Function<INDArray, Map<String, INDArray>> forward = forward(training);
    int items = (int) features.size(0);
    int[] starts = BatchStatistics.groups(items, ProbeSize.of(network, items).itemsAtOnce());
    for (int i = 1; i < starts.length; i++) {
      Map<String, INDArray> outputs =
          forward.apply(features.get(NDArrayIndex.interval(starts[i - 1], starts[i])).dup('c'));
      network
          .allLayers()
          .forEach(
              layer -> show(layer, Objects.requireNonNull(outputs.get(layer.name())), observer));
    }
  }

  private Function<INDArray, Map<String, INDArray>> forward(boolean training) {
    Dl4jConfiguration configuration =
        new Dl4jConfiguration(network, settings, /* forOutputs= */ true);
    if (Dl4jConfiguration.isGraph(network)) {
      ComputationGraph graph = new ComputationGraph(configuration.graph());
      graph.init(trained.model().params(), false);
      keepAllOutputs(graph.getLayers());
      return features -> graph.feedForward(features, training);
    }
    MultiLayerNetwork sequence = new MultiLayerNetwork(configuration.sequential());
    sequence.init(trained.model().params(), false);
    keepAllOutputs(sequence.getLayers());
    return features -> {
      Iterator<INDArray> outputs = sequence.feedForward(features, training).listIterator(1);
      Map<String, INDArray> byName = new HashMap<>();
      network.layers().forEach(layer -> byName.put(layer.name(), outputs.next()));
      return byName;
    };
  }

  /** DL4J would overwrite the input of an activation, and the logits with the probabilities. */
  private static void keepAllOutputs(Layer[] layers) {
    for (Layer layer : layers) {
      if (layer.conf().getLayer() instanceof BaseOutputLayer output) {
        output.setActivationFn(new ActivationIdentity());
      } else if (layer.conf().getLayer() instanceof ActivationLayer activation) {
        IActivation inPlace = activation.getActivationFn();
        activation.setActivationFn(
            new ActivationIdentity() {
              @Override
              public INDArray getActivation(INDArray input, boolean training) {
                return inPlace.getActivation(input.dup(), training);
              }
            });
      }
    }
  }

  private static void show(NetworkLayer layer, INDArray outputs, LayerObserver observer) {
    ObserverLayer.Observer receiver = observer.after(List.of(layer));
    float[] item = new float[(int) layer.output().size()];
    try (INDArray rows = outputs.dup('c')) {
      FloatBuffer values = rows.data().asNioFloat();
      for (int i = 0; i < outputs.size(0); i++) {
        values.get(i * item.length, item);
        receiver.accept(item, (int) layer.output().positions(), 1);
      }
    }
  }
}
