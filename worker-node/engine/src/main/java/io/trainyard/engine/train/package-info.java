/**
 * The training loop with its learning rate schedule, early stopping, divergence checks and steering
 * (changing hyperparameters during a run). Start reading at {@link
 * io.trainyard.engine.train.TrainingLoop}, which also describes the path of a training step.
 *
 * <p>An iteration is one batch. On one computer, it is also one optimizer step. Unless a comment
 * says otherwise, iterations count over all epochs, and classes are used only by the thread that
 * trains.
 */
@NullMarked
package io.trainyard.engine.train;

import org.jspecify.annotations.NullMarked;
