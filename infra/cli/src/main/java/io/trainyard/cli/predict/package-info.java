/** The command {@code trainyard predict}. */
@NullMarked
package io.trainyard.cli.predict;

import org.jspecify.annotations.NullMarked;
