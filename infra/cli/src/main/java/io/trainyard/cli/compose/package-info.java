/** The cluster in containers, as the commands use it. */
@NullMarked
package io.trainyard.cli.compose;

import org.jspecify.annotations.NullMarked;
