/** Draws the labelled or predicted objects of a picture as boxes. */
@NullMarked
package io.trainyard.desktop.kind.boxes;

import org.jspecify.annotations.NullMarked;
