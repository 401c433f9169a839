/** The models of sounds. */
@NullMarked
package io.trainyard.engine.extension.sound;

import org.jspecify.annotations.NullMarked;
