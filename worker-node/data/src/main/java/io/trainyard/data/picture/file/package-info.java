/**
 * Decodes picture files from outside to pixels: formats, limits, colours and the orientation that
 * cameras note.
 */
@NullMarked
package io.trainyard.data.picture.file;

import org.jspecify.annotations.NullMarked;
