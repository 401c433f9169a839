/** Decodes sound files from outside to mono samples at the rate of items, in bounded memory. */
@NullMarked
package io.trainyard.data.extension.sound.file;

import org.jspecify.annotations.NullMarked;
