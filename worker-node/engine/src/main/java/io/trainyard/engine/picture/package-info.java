/** The models of pictures and of plain arrays. */
@NullMarked
package io.trainyard.engine.picture;

import org.jspecify.annotations.NullMarked;
