/**
 * Turns pictures, texts, sounds and recordings into embeddings, and runs the pretrained forecaster.
 *
 * <p>An {@code Embedding} describes the step for one kind of data, and opens an {@code Embedder}
 * that computes it in ONNX Runtime. The classes named {@code ...Graph} build the ONNX graphs of the
 * pretrained models from their safetensors files, with the layers of {@code EncoderLayers}. {@code
 * SplitEncoder} and {@code LoraAdapters} serve fine-tuning.
 */
@NullMarked
package io.trainyard.engine.encoder;

import org.jspecify.annotations.NullMarked;
