package io.trainyard.contract.run;

/**
 * What the master trains on a dataset if a request leaves the model type to it.
 *
 * @param hyperparameters the defaults of such a run; they name its encoder, if it has one
 */
public record Recommendation(
    ModelType model, Hyperparameters hyperparameters, ModelChoice choice) {}
