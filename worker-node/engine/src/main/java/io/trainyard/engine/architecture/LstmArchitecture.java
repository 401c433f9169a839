package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import java.util.List;
import org.deeplearning4j.nn.conf.layers.LSTM;
import org.deeplearning4j.nn.conf.layers.recurrent.LastTimeStep;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;

/**
 * Stacked LSTM layers that read an item row by row. The input is (batch, feature, time step), and
 * the output layer takes the last hidden state.
 *
 * @param units the hidden size of each layer
 */
record LstmArchitecture(List<Integer> units) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.ROWS_AS_STEPS;
  }

  @Override
  public long parameterCount(ItemShape item, int outputSize) {
    return parameterCount(inputFormat().shape(item).get(0), units, outputSize);
  }

  /** Counts the parameters of the LSTM layers, with four gates each, and of the output layer. */
  static long parameterCount(long inputSize, List<Integer> units, int outputSize) {
    long sum = 0;
    long inputs = inputSize;
    for (int hiddenSize : units) {
      sum += 4 * (inputs + hiddenSize + 1) * hiddenSize;
      inputs = hiddenSize;
    }
    return sum + (inputs + 1) * outputSize;
  }

  @Override
  public long multiplyAdds(ItemShape item, int outputSize) {
    return parameterCount(item, outputSize) * inputFormat().shape(item).get(1);
  }

  /** Each layer passes on its hidden states of all time steps, and the last layer only its last. */
  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    for (int i = 0; i < units.size(); i++) {
      LSTM layer = layer(layers, units.get(i));
      layers.add(i == units.size() - 1 ? new LastTimeStep(layer) : layer);
    }
  }

  static LSTM layer(HiddenLayers layers, int units) {
    return layers
        .withDecayAndDropout(new LSTM.Builder())
        .nOut(units)
        .weightInit(WeightInit.XAVIER)
        .activation(Activation.TANH)
        .forgetGateBiasInit(1)
        .build();
  }
}
