/** The threads on which a node computes, and how the nodes of a computer share its cores. */
@NullMarked
package io.trainyard.data.threads;

import org.jspecify.annotations.NullMarked;
