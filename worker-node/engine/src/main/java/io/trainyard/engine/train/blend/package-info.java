/** Grows trees beside the networks of a table, and weighs both into one ensemble. */
@NullMarked
package io.trainyard.engine.train.blend;

import org.jspecify.annotations.NullMarked;
