/** The commands of {@code trainyard model}. */
@NullMarked
package io.trainyard.cli.model;

import org.jspecify.annotations.NullMarked;
