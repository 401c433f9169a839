/** What the command line prints differently for each kind of label. */
@NullMarked
package io.trainyard.cli.label;

import org.jspecify.annotations.NullMarked;
