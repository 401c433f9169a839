/** {@code trainyard desktop}: starts the control center. */
@NullMarked
package io.trainyard.cli.window;

import org.jspecify.annotations.NullMarked;
