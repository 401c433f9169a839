package io.trainyard.engine.model;

import io.trainyard.engine.kernel.SimdConvolutions;
import io.trainyard.engine.kernel.VectorisedAdam;
import java.util.Arrays;
import java.util.List;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.layers.IOutputLayer;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.gradient.DefaultGradient;
import org.deeplearning4j.nn.layers.feedforward.dense.DenseLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.nn.workspace.ArrayType;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.jspecify.annotations.Nullable;
import org.nd4j.linalg.api.memory.MemoryWorkspace;
import org.nd4j.linalg.api.ndarray.INDArray;

/** DL4J's network with a cheaper step and a loss that can be compared with others. */
@SuppressWarnings("overrides") // DL4J's own
final class LearningMultiLayerNetwork extends MultiLayerNetwork {
  private static final long serialVersionUID = 1L;

  private transient @Nullable VectorisedAdam optimizer;
  private transient @Nullable SimdConvolutions convolutions;

  LearningMultiLayerNetwork(MultiLayerConfiguration configuration) {
    super(configuration);
  }

  /**
   * From now on, this optimizer changes all parameters, without DL4J's solver.
   *
   * @param optimizer the network's only one; the network must have no weight decay
   * @throws IllegalArgumentException if the optimizer cannot change this network's parameters
   */
  void learnWith(VectorisedAdam optimizer) {
    if (!optimizer.canLearn(params(), getFlattenedGradients())) {
      throw new IllegalArgumentException("the parameters or their gradient have gaps");
    }
    this.optimizer = optimizer;
  }

  @Override
  public void fit(INDArray features, INDArray labels) {
    if (optimizer == null) {
      super.fit(features, labels);
      return;
    }
    setInput(features);
    setLabels(labels);
    computeGradientAndScore();
    optimizer.learn(params(), getFlattenedGradients(), (int) features.size(0), getIterationCount());
    setIterationCount(getIterationCount() + 1);
    clearLayersStates();
  }

  /** Like {@link #fit(INDArray, INDArray)}, with a replacement for the convolutions. */
  void fitWith(SimdConvolutions replacement, INDArray features, INDArray labels) {
    convolutions = replacement;
    try {
      fit(features, labels);
    } finally {
      convolutions = null;
    }
  }

  @Override
  public void computeGradientAndScore() {
    if (convolutions == null) {
      super.computeGradientAndScore();
      return;
    }
    LayerWorkspaceMgr memory =
        LayerWorkspaceMgr.builder()
            .defaultWorkspace(WS_ALL_LAYERS_ACT, WS_ALL_LAYERS_ACT_CONFIG)
            .build();
    MemoryWorkspace workspace = memory.notifyScopeEntered(ArrayType.ACTIVATIONS);
    try {
      INDArray pooled = convolutions.forward(input, params(), memory);
      convolutions.backward(passDenseLayers(pooled, memory), getFlattenedGradients());
    } finally {
      workspace.close();
    }
    gradient = new DefaultGradient(getFlattenedGradients());
  }

  /** Computes the score and the gradients of the dense layers, and returns their input's error. */
  private INDArray passDenseLayers(INDArray pooled, LayerWorkspaceMgr memory) {
    List<Layer> hidden = Arrays.stream(layers).filter(DenseLayer.class::isInstance).toList();
    INDArray activations = pooled;
    for (Layer layer : hidden) {
      activations = layer.activate(activations, true, memory);
    }
    IOutputLayer output = (IOutputLayer) getOutputLayer();
    output.setInput(activations, memory);
    output.setLabels(labels);
    INDArray error = output.backpropGradient(null, memory).getSecond();
    score = output.computeScore(0, true, memory);
    for (int i = hidden.size() - 1; i >= 0; i--) {
      error = hidden.get(i).backpropGradient(error, memory).getSecond();
    }
    return error;
  }

  /** DL4J adds the penalty for large weights to the loss, which would then differ from others. */
  @Override
  public double calcRegularizationScore(boolean backpropParamsOnly) {
    return 0;
  }
}
