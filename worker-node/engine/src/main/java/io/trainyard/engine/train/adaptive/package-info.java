/**
 * Trains one network on several computers with asynchronous local SGD, in which nobody waits for
 * the slowest one.
 *
 * <p>The owner of a run keeps the shared parameters in a {@code ParameterServer}. Each worker, the
 * owner included, trains a copy on a {@link LocalTask} of a few steps ({@link TaskTrainer}), and
 * reports how that has changed it. The server adds a fraction of each change as it arrives.
 *
 * <p>In a run that suits {@code LargeSteps}, many workers report gradients instead, and the server
 * takes one step with their {@code GradientSum}.
 *
 * <ul>
 *   <li>{@link AdaptiveTrainer} is the entry point of the training loop. It reaches the helpers
 *       through {@link AdaptiveHelpers}, which the node's package {@code helper} implements.
 *   <li>{@link ScalingRules} say how steps, learning rates and rounds follow the number of workers,
 *       and {@link Pace} applies them to the measured speeds.
 *   <li>{@code QuantizedDelta} compresses the changes, and {@link BatchAssembler} turns the
 *       workers' steps into the batches of the loss curve.
 * </ul>
 */
@NullMarked
package io.trainyard.engine.train.adaptive;

import org.jspecify.annotations.NullMarked;
