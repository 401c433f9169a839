package io.trainyard.engine.model;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.architecture.HiddenLayers;
import java.util.List;
import java.util.function.DoubleFunction;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.learning.config.IUpdater;

/** Builds the DL4J configuration of a network from its layout. All values are float32. */
public final class NetworkConfiguration {
  private NetworkConfiguration() {}

  /** The hyperparameters must be those from which the layout was made. */
  public static MultiLayerConfiguration of(NetworkLayout layout, Hyperparameters hyperparameters) {
    Optimizer optimizer = Optimizer.of(hyperparameters, layout.model());
    DoubleFunction<IUpdater> updaters =
        rateFactor ->
            optimizer.updater(
                hyperparameters.learningRate(), rateFactor, layout.architecture().adamBeta2());
    NeuralNetConfiguration.ListBuilder layers =
        new NeuralNetConfiguration.Builder()
            .seed(nativeSeed(hyperparameters.seed()))
            .dataType(DataType.FLOAT)
            .updater(updaters.apply(1))
            .weightInit(WeightInit.RELU)
            .activation(Activation.RELU)
            .list();
    HiddenLayers hidden =
        new HiddenLayers(
            layers,
            hyperparameters.get(HyperparameterCatalog.DROPOUT, layout.model()),
            optimizer.regularization(
                hyperparameters.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model())),
            updaters);
    layout.architecture().addTo(hidden, layout.itemShape());
    return layers
        .layer(layout.architecture().outputLayer(hidden, layout.target().outputLayer()).build())
        .setInputType(inputType(layout))
        .build();
  }

  /** Never returns 0, which ND4J would replace by a random seed. */
  static long nativeSeed(long seed) {
    long mixed = SeedMixer.mix(seed);
    return mixed == 0 ? 1 : mixed;
  }

  private static InputType inputType(NetworkLayout layout) {
    List<Integer> shape = layout.networkShape();
    return switch (layout.architecture().inputFormat()) {
      case FLAT -> InputType.feedForward(shape.get(0));
      case CHANNELS_FIRST -> InputType.convolutional(shape.get(1), shape.get(2), shape.get(0));
      case ROWS_AS_STEPS, CHANNELS_BY_STEPS -> InputType.recurrent(shape.get(0), shape.get(1));
    };
  }
}
