/** The one list of the kinds of data in the window. */
@NullMarked
package io.trainyard.desktop.kind.all;

import org.jspecify.annotations.NullMarked;
