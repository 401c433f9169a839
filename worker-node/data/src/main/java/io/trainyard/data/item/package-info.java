/** A dataset's path to the network: chunks, splits, shuffling and batches. */
@NullMarked
package io.trainyard.data.item;

import org.jspecify.annotations.NullMarked;
