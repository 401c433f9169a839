/**
 * What the master remembers about its services and computers: events, load and timelines. Memory
 * answers, and files in the master's folder follow it. All of it is bounded.
 */
@NullMarked
package io.trainyard.node.monitor;

import org.jspecify.annotations.NullMarked;
