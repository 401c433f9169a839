/** The commands that run users' own scripts. */
@NullMarked
package io.trainyard.cli.script;

import org.jspecify.annotations.NullMarked;
