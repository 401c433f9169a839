/** Trains one attempt with the engine: loads its data, saves checkpoints and the model. */
@NullMarked
package io.trainyard.node.worker.training;

import org.jspecify.annotations.NullMarked;
