/** What the window says differently for each kind of label. */
@NullMarked
package io.trainyard.desktop.label;

import org.jspecify.annotations.NullMarked;
