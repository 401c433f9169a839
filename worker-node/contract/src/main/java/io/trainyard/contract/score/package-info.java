/** How good a model is, and which of two models is better. */
@NullMarked
package io.trainyard.contract.score;

import org.jspecify.annotations.NullMarked;
