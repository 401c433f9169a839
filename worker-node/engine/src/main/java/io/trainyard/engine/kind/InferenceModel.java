package io.trainyard.engine.kind;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.encoder.ChronosTokens;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What a kind of data needs of a model to answer with it, on a worker or on the master.
 *
 * @param network gives the answers for the inputs of some items; for one thread
 * @param pretrained loads an encoder of series if need be, and gives its forecasts
 */
public record InferenceModel(
    Hyperparameters settings,
    Function<List<float[]>, float[][]> network,
    BiFunction<Encoder, List<ChronosTokens>, List<double[]>> pretrained) {}
