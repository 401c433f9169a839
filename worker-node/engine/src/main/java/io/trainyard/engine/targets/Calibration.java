package io.trainyard.engine.targets;

import org.jspecify.annotations.Nullable;

/**
 * What a model stores so that its answers say how sure they are.
 *
 * @param temperature see {@link Temperature}; null if the answers are no probabilities
 * @param margin see {@link EvaluationResult#margin()}; null if they have no range
 */
public record Calibration(@Nullable Double temperature, @Nullable Double margin) {}
