package io.trainyard.engine.train.parallel;

/**
 * A batch that the network has learned.
 *
 * @param loss its mean cross-entropy before the step
 */
public record LearnedBatch(int items, double loss) {}
