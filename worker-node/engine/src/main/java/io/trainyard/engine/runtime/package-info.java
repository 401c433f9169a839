/** The native maths libraries of the process: threads, BLAS, warm-up. */
@NullMarked
package io.trainyard.engine.runtime;

import org.jspecify.annotations.NullMarked;
