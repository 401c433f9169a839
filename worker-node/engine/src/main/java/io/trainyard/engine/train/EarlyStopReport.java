package io.trainyard.engine.train;

import io.trainyard.contract.score.ScoreMetric;

/**
 * The report that early stopping has ended a training, because the validation score no longer
 * improved.
 *
 * @param epoch the last epoch that was trained
 * @param planned the number of epochs that were planned
 * @param lastImprovement the epoch in which the score last improved
 */
public record EarlyStopReport(
    int epoch, int planned, long iteration, int lastImprovement, ScoreMetric metric) {}
