/** Reads TensorBoard's events, both those of a running script and those in event files. */
@NullMarked
package io.trainyard.system.script.events;

import org.jspecify.annotations.NullMarked;
