/** Ends a training when its time is up, and lets its learning rate follow the clock. */
@NullMarked
package io.trainyard.engine.train.budget;

import org.jspecify.annotations.NullMarked;
