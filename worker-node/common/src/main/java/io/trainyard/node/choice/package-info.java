/** Chooses the model type, the encoder and the settings of a run from its dataset. No I/O. */
@NullMarked
package io.trainyard.node.choice;

import org.jspecify.annotations.NullMarked;
