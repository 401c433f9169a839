/** The commands for predict tokens. */
@NullMarked
package io.trainyard.cli.token;

import org.jspecify.annotations.NullMarked;
