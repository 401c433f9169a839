/** The commands of {@code trainyard worker}. */
@NullMarked
package io.trainyard.cli.worker;

import org.jspecify.annotations.NullMarked;
