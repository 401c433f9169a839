/**
 * What the master remembers about its services and computers: events, the last hour, and timelines.
 * All of it is bounded, and only in memory.
 */
@NullMarked
package io.trainyard.node.monitor;

import org.jspecify.annotations.NullMarked;
