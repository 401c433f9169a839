package io.trainyard.engine.architecture;

import io.trainyard.data.item.ItemShape;
import java.util.List;
import org.deeplearning4j.nn.conf.layers.LSTM;
import org.deeplearning4j.nn.conf.layers.recurrent.LastTimeStep;
import org.deeplearning4j.nn.weights.WeightInit;
import org.nd4j.linalg.activations.Activation;

/** Recurrent layers. */
record LstmArchitecture(List<Integer> units) implements NetworkArchitecture {
  @Override
  public InputFormat inputFormat() {
    return InputFormat.ROWS_AS_STEPS;
  }

  @Override
  public long parameterCount(ItemShape item, int outputs) {
    return parameters(inputFormat().shape(item).get(0), units, outputs);
  }

  /** The parameters of recurrent layers and an output layer, for steps of so many numbers. */
  static long parameters(long numbers, List<Integer> units, int outputs) {
    long sum = 0;
    long inputs = numbers;
    for (int size : units) {
      sum += 4 * (inputs + size + 1) * size;
      inputs = size;
    }
    return sum + (inputs + 1) * outputs;
  }

  @Override
  public long multiplyAdds(ItemShape item, int outputs) {
    return parameterCount(item, outputs) * inputFormat().shape(item).get(1);
  }

  /** Each layer gives the next one its units of all steps; the last one only those at the end. */
  @Override
  public void addTo(HiddenLayers layers, ItemShape item) {
    for (int i = 0; i < units.size(); i++) {
      LSTM layer = layer(layers, units.get(i));
      layers.add(i == units.size() - 1 ? new LastTimeStep(layer) : layer);
    }
  }

  static LSTM layer(HiddenLayers layers, int units) {
    return layers
        .withUnits(new LSTM.Builder())
        .nOut(units)
        .weightInit(WeightInit.XAVIER)
        .activation(Activation.TANH)
        .forgetGateBiasInit(1)
        .build();
  }
}
