/** Formats numbers, times and tables for the terminal. */
@NullMarked
package io.trainyard.cli.text;

import org.jspecify.annotations.NullMarked;
