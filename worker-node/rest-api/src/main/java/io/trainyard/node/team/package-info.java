/** The people of a shared cluster: their tokens, what they may do, and how much they may store. */
@NullMarked
package io.trainyard.node.team;

import org.jspecify.annotations.NullMarked;
