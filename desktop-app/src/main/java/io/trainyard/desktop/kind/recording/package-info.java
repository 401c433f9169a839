/** Recordings: their plots, and the files that their models take. */
@NullMarked
package io.trainyard.desktop.kind.recording;

import org.jspecify.annotations.NullMarked;
