package io.trainyard.engine.train;

import io.trainyard.engine.targets.EvaluationResult;
import java.util.Optional;

/**
 * The result of a finished epoch.
 *
 * @param trainLoss the mean loss of the epoch's items, each measured in its training step
 * @param validation the result on the validation split; empty without such a split
 * @param seconds the time spent on training, without the validation
 */
public record EpochReport(
    int epoch,
    int epochs,
    long iteration,
    double trainLoss,
    Optional<EvaluationResult> validation,
    double seconds,
    double itemsPerSecond) {}
