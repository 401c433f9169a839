package io.trainyard.engine.train;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Score;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A point of the loss curve, which covers the iterations since the previous point.
 *
 * @param loss the mean loss of the items of these iterations
 * @param score the mean training score, such as the accuracy; null if it was not measured
 * @param age how long ago the iteration ran; a round reports all its points at its end
 * @param learningRate the rate of the last iteration, after its schedule
 * @param network the statistics of the layers at one of these iterations; null for most points
 */
public record IterationReport(
    int epoch,
    int epochs,
    long iteration,
    long totalIterations,
    double loss,
    double itemsPerSecond,
    @Nullable Score score,
    Duration age,
    double learningRate,
    @Nullable NetworkSample network) {}
