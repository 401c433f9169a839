package io.trainyard.engine.dl4j;

import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Supplier;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.regularization.Regularization;

/**
 * What DL4J's configuration has besides the layers.
 *
 * @param updaters give the optimizer for a factor of the learning rate
 * @param outputLayer the target's, with its activation and loss; asked only if the last layer is
 *     dense
 */
public record Dl4jSettings(
    long seed,
    DoubleFunction<IUpdater> updaters,
    List<Regularization> weightDecay,
    Supplier<OutputLayer.Builder> outputLayer) {}
