/** Measures how smoothly charts and the table of runs redraw, for {@code trainyard bench}. */
@NullMarked
package io.trainyard.tools.window;

import org.jspecify.annotations.NullMarked;
