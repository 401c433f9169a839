/**
 * The forward and backward pass of a transformer encoder whose weights are frozen and whose LoRA
 * adapters are trained.
 *
 * <p>Start at {@code TransformerPass}. It alternates {@code LayerNorm} with the sublayers {@code
 * MultiHeadAttention} and {@code FeedForward}, whose linear layers are {@code LoraLinear}s. The
 * formulas of attention are in {@code AttentionHead}.
 *
 * <p>Activations have the shape (tokens, width). The tokens of all sequences follow each other, so
 * there are no padding tokens and no attention mask. The rules of {@link io.trainyard.simd} hold.
 */
@NullMarked
package io.trainyard.simd.transformer;

import org.jspecify.annotations.NullMarked;
