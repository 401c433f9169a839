/** The native libraries of the process (ND4J and OpenBLAS): loading, checks and warm-up. */
@NullMarked
package io.trainyard.engine.runtime;

import org.jspecify.annotations.NullMarked;
