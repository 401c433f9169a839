/**
 * Layers written with Java's Vector API. They work on plain arrays and know nothing of DL4J.
 *
 * <p>Each lane of a vector holds a sum of its own, so results depend neither on the width of the
 * vectors nor on whether the code is compiled yet. The JIT compiler keeps vectors in registers only
 * within one compiled method, which is why the innermost methods name each vector in a variable. In
 * Java 17, a vector that changes in two nested loops is allocated on the heap, and the code becomes
 * 30 times slower.
 */
@NullMarked
package io.trainyard.simd;

import org.jspecify.annotations.NullMarked;
