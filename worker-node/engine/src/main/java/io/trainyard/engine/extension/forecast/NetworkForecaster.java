package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.data.extension.forecast.PastFeatures;
import io.trainyard.data.extension.forecast.Series;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The global model: one network that was trained on all series, blended with its trees if it has
 * any.
 *
 * @param network returns the outputs for the features of some steps
 */
record NetworkForecaster(ForecastPreparation model, Function<List<float[]>, float[][]> network)
    implements Forecaster {

  @Override
  public List<double[]> forecast(List<Series> pasts) {
    PastFeatures features = PastFeatures.of(model);
    return pasts.stream().map(features::past).map(this::forecast).toList();
  }

  private double[] forecast(PastFeatures.Past past) {
    float[][] outputs =
        network.apply(IntStream.range(0, model.horizon()).mapToObj(past::features).toList());
    return Stream.of(outputs)
        .mapToDouble(output -> past.level().value(relative(output[0])))
        .toArray();
  }

  private double relative(float target) {
    return target * model.numberLabel().targets().deviation() / model.scaling().spread();
  }
}
