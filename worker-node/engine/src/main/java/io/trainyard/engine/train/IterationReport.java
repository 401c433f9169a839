package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A point of a training's curve. It covers the iterations since the previous one; iterations count
 * over all epochs.
 *
 * @param loss the mean over the items of these iterations
 * @param score see {@link LossCurve.Point}
 * @param age how long ago the iteration was learned; a round reports all its points at its end
 */
public record IterationReport(
    int epoch,
    int epochs,
    long iteration,
    long totalIterations,
    double loss,
    double itemsPerSecond,
    @Nullable Score score,
    Duration age) {}
