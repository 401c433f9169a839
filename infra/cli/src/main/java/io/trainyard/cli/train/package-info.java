/** The commands that submit a run and follow it to its end. */
@NullMarked
package io.trainyard.cli.train;

import org.jspecify.annotations.NullMarked;
