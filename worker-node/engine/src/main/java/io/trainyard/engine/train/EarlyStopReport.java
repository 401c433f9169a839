package io.trainyard.engine.train;

import io.trainyard.contract.score.ScoreMetric;

/**
 * A training ended before its last planned epoch, because the validation score no longer improved.
 *
 * @param epoch the last epoch
 * @param planned the number of epochs that were planned
 * @param iteration the last iteration
 * @param lastImprovement the epoch in which the score last improved
 */
public record EarlyStopReport(
    int epoch, int planned, long iteration, int lastImprovement, ScoreMetric metric) {}
