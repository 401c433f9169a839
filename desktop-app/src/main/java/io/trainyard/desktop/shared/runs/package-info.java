/** Runs and groups of runs as the entries of a list. */
@NullMarked
package io.trainyard.desktop.shared.runs;

import org.jspecify.annotations.NullMarked;
