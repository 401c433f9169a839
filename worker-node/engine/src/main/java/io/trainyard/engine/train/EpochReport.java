package io.trainyard.engine.train;

import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;

/**
 * The result of a finished epoch; iterations count over all epochs.
 *
 * @param trainLoss mean over the epoch's items, each measured when the network learned from it
 * @param validation result on the validation split; empty without one
 * @param seconds spent on learning, without validation
 */
public record EpochReport(
    int epoch,
    int epochs,
    long iteration,
    double trainLoss,
    Optional<EvaluationResult> validation,
    double seconds,
    double itemsPerSecond) {}
