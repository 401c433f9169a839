/** Clips of sound: reading folders of them, and new ones for predictions. */
@NullMarked
package io.trainyard.data.extension.sound;

import org.jspecify.annotations.NullMarked;
