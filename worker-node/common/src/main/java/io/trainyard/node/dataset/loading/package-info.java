/** Loads the chunks of a dataset through the cache, for training. */
@NullMarked
package io.trainyard.node.dataset.loading;

import org.jspecify.annotations.NullMarked;
