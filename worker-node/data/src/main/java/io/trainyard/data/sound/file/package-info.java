/** Decodes sound files from outside to mono samples at the rate of items, in bounded memory. */
@NullMarked
package io.trainyard.data.sound.file;

import org.jspecify.annotations.NullMarked;
