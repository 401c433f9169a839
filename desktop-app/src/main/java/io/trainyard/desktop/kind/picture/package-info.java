/** Pictures: thumbnails, the drawing pad, and the files that their models take. */
@NullMarked
package io.trainyard.desktop.kind.picture;

import org.jspecify.annotations.NullMarked;
