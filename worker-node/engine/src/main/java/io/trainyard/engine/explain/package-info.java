/** Shows what a trained model does: the parts of an item that decide, filters and activations. */
@NullMarked
package io.trainyard.engine.explain;

import org.jspecify.annotations.NullMarked;
