/**
 * The fast path of all networks: layers and optimizers written with Java's Vector API. They use
 * DL4J's formulas and its order of the parameters, but none of its code.
 *
 * <h2>Where to find what</h2>
 *
 * <p>Start at {@link io.trainyard.simd.SimdNetwork#trainStep}, which runs the forward pass, the
 * loss, the backward pass and the update. Each {@link io.trainyard.simd.Layer} has a hand-written
 * backward pass; there is no autograd.
 *
 * <ul>
 *   <li>Linear layers: {@code DenseLayer} with {@code Relu}, and {@code SparseInput} for inputs
 *       that are mostly zero.
 *   <li>Elementwise layers: {@code ActivationLayer} (ReLU, GELU, tanh, sigmoid, SELU), {@code
 *       DropoutLayer}, {@code ScaleLayer} and {@code RepeatLayer}.
 *   <li>LSTM: {@code LstmLayer} loops over time, {@code LstmWeights} has the matrix products, and
 *       {@code LstmCell} the gates.
 *   <li>Batch normalization, pooling and residual blocks: package {@code featuremap}.
 *   <li>2D convolution of any size: package {@code featuremap.convolution}. Package {@code
 *       convolution} has the 1D convolution, and the fused blocks of a CNN with {@code filters}.
 *   <li>Attention, softmax, layer normalization, GELU and LoRA: package {@code transformer}.
 *   <li>Optimizers: {@code Adam} (also AdamW), {@code Sgd} and {@code Muon} in package {@code
 *       optimizer}. {@code ParameterUpdate} applies the first two, {@code WholeGradientUpdate} adds
 *       Muon and gradient clipping, and {@code GradientAccumulator} sums micro-batches.
 *   <li>Skipping the backward pass of easy items: {@code BatchImportanceSampling}.
 *   <li>Matrix multiplication (GEMM): {@code MatMul}, with its kernels in package {@code tile}, and
 *       {@code SparseMatMul}.
 *   <li>Memory and threads: {@code Matrix}, {@code Workspace} and {@code Splitter}.
 * </ul>
 *
 * <p>Comments give shapes in row-major order, such as (batch, inputSize). An <em>item</em> is one
 * example of a batch, a <em>unit</em> is one output of a layer, and a <em>lane</em> is one float of
 * a SIMD vector. A name such as {@code gradOutput} means the gradient of the loss with respect to
 * that tensor.
 *
 * <h2>Rules for kernels</h2>
 *
 * <p>Each lane of a vector holds a sum of its own, so results depend neither on the width of the
 * vectors nor on whether the code is compiled yet.
 *
 * <p>The JIT compiler keeps vectors in registers only within one small compiled method; otherwise
 * it allocates each on the heap, and the code is 30 times slower (measured on Java 17). So the
 * innermost methods name each vector in a variable, pass none to another method, and change none in
 * two nested loops. In production, flags (see {@code NodeJvmTuning}) tell the JVM to compile these
 * methods early, to wait for that, and to inline none of them, so avoid calls in innermost loops.
 *
 * <p>Those flags also switch off the bounds checks of vectors, so a wrong index would damage the
 * heap. An index of a vector must follow from the sizes of the layers alone, or pass through a
 * checked array. Unit tests keep the checks, and {@code RandomShapesTest}, {@code
 * RandomNetworksTest} or {@code TransformerPassTest} must cover every kind of layer.
 */
@NullMarked
package io.trainyard.simd;

import org.jspecify.annotations.NullMarked;
