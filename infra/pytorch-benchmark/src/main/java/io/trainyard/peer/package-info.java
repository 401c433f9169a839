/** Trains the networks of Trainyard with PyTorch, to compare the speed and the accuracy. */
@NullMarked
package io.trainyard.peer;

import org.jspecify.annotations.NullMarked;
