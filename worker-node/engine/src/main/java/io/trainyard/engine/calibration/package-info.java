/** Fits the calibration and the novelty detector of a model after its training. */
@NullMarked
package io.trainyard.engine.calibration;

import org.jspecify.annotations.NullMarked;
