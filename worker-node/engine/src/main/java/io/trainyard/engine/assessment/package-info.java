/** Estimates the score of a trained model, analyses its mistakes, and advises how to improve it. */
@NullMarked
package io.trainyard.engine.assessment;

import org.jspecify.annotations.NullMarked;
