/** Bytes under their hash, their embeddings, and their garbage collection. */
@NullMarked
package io.trainyard.store.blob;

import org.jspecify.annotations.NullMarked;
