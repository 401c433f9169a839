/** The entry point of {@code trainyard}, which assembles the commands of the packages below. */
@NullMarked
package io.trainyard.cli;

import org.jspecify.annotations.NullMarked;
