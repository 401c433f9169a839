/** Recognises sound files, and writes and draws clips. */
@NullMarked
package io.trainyard.system.sound;

import org.jspecify.annotations.NullMarked;
