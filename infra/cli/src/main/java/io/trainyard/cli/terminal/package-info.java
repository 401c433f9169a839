/** The streams of the process, and output that fits the terminal. */
@NullMarked
package io.trainyard.cli.terminal;

import org.jspecify.annotations.NullMarked;
