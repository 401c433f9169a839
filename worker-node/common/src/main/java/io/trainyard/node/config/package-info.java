/** The settings of a node. They are loaded and checked once at the start. */
@NullMarked
package io.trainyard.node.config;

import org.jspecify.annotations.NullMarked;
