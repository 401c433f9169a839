/**
 * One run without {@code --workers} in virtual time: the real training loop and coordinator, real
 * helper sessions and a real, tiny network. {@link SharedRun} is the entry point. Most of its tests
 * are long ones, whose JVM has the fast path.
 */
@NullMarked
package io.trainyard.node.simulation.sharing;

import org.jspecify.annotations.NullMarked;
