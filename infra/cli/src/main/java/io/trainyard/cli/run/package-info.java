/** The commands that list, show and change runs. */
@NullMarked
package io.trainyard.cli.run;

import org.jspecify.annotations.NullMarked;
