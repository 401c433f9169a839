/** The commands of {@code trainyard} and what they share. */
@NullMarked
package io.trainyard.cli;

import org.jspecify.annotations.NullMarked;
