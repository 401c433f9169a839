package io.trainyard.contract.run;

/**
 * A less accurate alternative to a default run that takes minutes. It has the same model type.
 *
 * @param hyperparameters all its settings
 * @param seconds about how long it takes
 */
public record QuickRun(Hyperparameters hyperparameters, long seconds) {}
