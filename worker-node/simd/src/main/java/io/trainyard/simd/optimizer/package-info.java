/**
 * The optimizers {@code Adam} and {@code Sgd}. Their kernels change each parameter in one pass, in
 * which the processor computes while it waits for the memory.
 */
@NullMarked
package io.trainyard.simd.optimizer;

import org.jspecify.annotations.NullMarked;
