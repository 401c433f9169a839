/** The formulas of the optimizers. */
@NullMarked
package io.trainyard.simd.optimizer;

import org.jspecify.annotations.NullMarked;
