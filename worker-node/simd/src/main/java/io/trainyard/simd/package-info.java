/**
 * The fast path of all networks: layers and optimizers written with Java's Vector API. They use
 * DL4J's formulas and its order of the parameters, but none of its code.
 *
 * <p>Each lane of a vector holds a sum of its own, so results depend neither on the width of the
 * vectors nor on whether the code is compiled yet.
 *
 * <p>Java 17 keeps vectors in registers only within one small compiled method; otherwise it
 * allocates each on the heap, and the code is 30 times slower. So the innermost methods name each
 * vector in a variable, pass none to another method, and change none in two nested loops. Nodes
 * tell the JVM to compile these methods early, to wait for that, and to inline none of them, so
 * avoid calls in innermost loops.
 *
 * <p>Nodes switch off the bounds checks of vectors, so a wrong index would damage the heap. An
 * index of a vector must follow from the sizes of the layers alone, or pass through a checked
 * array. Unit tests keep the checks, and {@code RandomShapesTest} or {@code TransformerPassTest}
 * must cover every kind of layer.
 */
@NullMarked
package io.trainyard.simd;

import org.jspecify.annotations.NullMarked;
