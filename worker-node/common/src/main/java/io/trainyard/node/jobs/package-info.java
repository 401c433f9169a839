/** Pieces of the work of a run that any worker can do. */
@NullMarked
package io.trainyard.node.jobs;

import org.jspecify.annotations.NullMarked;
