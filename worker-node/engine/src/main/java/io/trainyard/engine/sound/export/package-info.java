/** Exports of the models of sounds. */
@NullMarked
package io.trainyard.engine.sound.export;

import org.jspecify.annotations.NullMarked;
