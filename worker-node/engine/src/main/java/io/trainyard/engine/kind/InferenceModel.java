package io.trainyard.engine.kind;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.encoder.ChronosTokens;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What a kind of data needs of a model to make predictions with it, on a worker or on the master.
 *
 * @param network returns the outputs for the inputs of some items; it is not thread-safe
 * @param pretrained returns the forecasts of a pretrained model, which it loads if necessary
 */
public record InferenceModel(
    Hyperparameters settings,
    Function<List<float[]>, float[][]> network,
    BiFunction<Encoder, List<ChronosTokens>, List<double[]>> pretrained) {}
