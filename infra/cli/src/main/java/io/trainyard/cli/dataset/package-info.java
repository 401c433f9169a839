/** The commands of {@code trainyard dataset}. */
@NullMarked
package io.trainyard.cli.dataset;

import org.jspecify.annotations.NullMarked;
