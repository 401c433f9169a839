/** The models of sounds. */
@NullMarked
package io.trainyard.engine.sound;

import org.jspecify.annotations.NullMarked;
