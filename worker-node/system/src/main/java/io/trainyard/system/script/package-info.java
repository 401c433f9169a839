/** Runs a user's script and reports it as a run, for the command line and for workers. */
@NullMarked
package io.trainyard.system.script;

import org.jspecify.annotations.NullMarked;
