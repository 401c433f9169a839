/** Finds out how good a trained model is, why it errs, and what would improve it. */
@NullMarked
package io.trainyard.engine.assessment;

import org.jspecify.annotations.NullMarked;
