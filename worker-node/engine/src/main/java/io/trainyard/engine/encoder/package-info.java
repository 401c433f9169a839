/** Turns pictures and texts into embeddings, with pretrained encoders. */
@NullMarked
package io.trainyard.engine.encoder;

import org.jspecify.annotations.NullMarked;
