package io.trainyard.engine.train;

import io.trainyard.contract.score.Score;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a training after an iteration; iterations count over all epochs. The loss is the
 * mean cross-entropy of the last batch; the throughput is measured since the last report.
 *
 * @param score see {@link io.trainyard.engine.model.Network#trainingScore}
 */
public record IterationReport(
    int epoch,
    int epochs,
    long iteration,
    long totalIterations,
    double loss,
    double imagesPerSecond,
    @Nullable Score score) {}
