/** The master's side of a script that runs as several ranks: its workers and their hub. */
@NullMarked
package io.trainyard.node.script.ranks;

import org.jspecify.annotations.NullMarked;
