/** Decisions about the trials of searches, and the views of searches: pure functions. */
@NullMarked
package io.trainyard.node.search;

import org.jspecify.annotations.NullMarked;
