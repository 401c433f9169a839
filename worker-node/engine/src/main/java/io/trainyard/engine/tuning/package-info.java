/**
 * Fine-tuning of a pretrained encoder with LoRA. Start at {@code TunableEncoder}.
 *
 * <p>An item passes three parts. The <em>trunk</em> is the frozen start of the encoder, whose
 * output is cached on the disk. The <em>tail</em> is the transformer blocks that have adapters. The
 * <em>head</em> is the dense layers that turn the embeddings into logits.
 */
@NullMarked
package io.trainyard.engine.tuning;

import org.jspecify.annotations.NullMarked;
